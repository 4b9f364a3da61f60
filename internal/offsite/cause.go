package offsite

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"os"
	"slices"
	"strings"
	"unicode"

	"github.com/minio/minio-go/v7"
)

var errAltered = errors.New("the object that was read back differs from the upload")

// The error codes of S3, Ceph and MinIO that have a remedy of their own.
var (
	fullCodes  = []string{"QuotaExceeded", "XMinioStorageFull", "XMinioAdminBucketQuotaExceeded", "EntityTooLarge"}
	wrongCodes = []string{
		"NoSuchBucket", "InvalidBucketName", "PermanentRedirect", "AuthorizationHeaderMalformed", "InvalidRegion",
		"IllegalLocationConstraintException",
	}
	tokenCodes  = []string{"ExpiredToken", "InvalidToken", "TokenRefreshRequired"}
	slowCodes   = []string{"SlowDown", "RequestTimeout"}
	digestCodes = []string{"BadDigest", "XAmzContentSHA256Mismatch"}
)

func responseOf(err error) minio.ErrorResponse {
	response, _ := errors.AsType[minio.ErrorResponse](err)
	return response
}

// Failure is a kind of error that has a remedy of its own.
type Failure int

// The failures. UploadFailed is any other.
const (
	UploadFailed Failure = iota
	SettingsInvalid
	CertificateUntrusted
	StoreFull
	AccessDenied
	CopyAltered
	StoreUnreachable
	StoreSlow
	DirectoryShared
	SettingsRolledBack
)

// Cause classifies an error of this package.
func Cause(err error) Failure {
	_, badSetting := errors.AsType[settingError](err)
	_, untrusted := errors.AsType[*tls.CertificateVerificationError](err)
	_, noAnswer := errors.AsType[*url.Error](err)
	operation, _ := errors.AsType[*net.OpError](err)
	switch r := responseOf(err); {
	case badSetting, errors.Is(err, errFIPS), slices.Contains(wrongCodes, r.Code), r.StatusCode/100 == 3:
		return SettingsInvalid
	case errors.Is(err, errShared):
		return DirectoryShared
	case errors.Is(err, ErrRolledBack):
		return SettingsRolledBack
	case untrusted:
		return CertificateUntrusted
	case slices.Contains(fullCodes, r.Code), r.StatusCode == http.StatusInsufficientStorage:
		return StoreFull
	case r.StatusCode == http.StatusForbidden, r.StatusCode == http.StatusUnauthorized, slices.Contains(tokenCodes, r.Code):
		return AccessDenied
	case errors.Is(err, errAltered), slices.Contains(digestCodes, r.Code):
		return CopyAltered
	case operation != nil && (operation.Op == "dial" || operation.Op == "proxyconnect"):
		return StoreUnreachable
	case slices.Contains(slowCodes, r.Code), errors.Is(err, os.ErrDeadlineExceeded), errors.Is(err, context.DeadlineExceeded):
		return StoreSlow
	case noAnswer, r.StatusCode == http.StatusBadGateway, r.StatusCode == http.StatusGatewayTimeout:
		return StoreUnreachable
	}
	return UploadFailed
}

// safeError is an error whose text is fit for logs, conditions and terminals.
type safeError struct {
	text  string
	cause error
}

func (e safeError) Error() string { return e.text }
func (e safeError) Unwrap() error { return e.cause }

// longSecret is the length from which a credential cannot be part of our own words by chance.
const longSecret = 16

// redact removes credentials and control characters: a store or a proxy can quote the request in its answer.
func (s Settings) redact(err error) error {
	if _, ours := errors.AsType[settingError](err); err == nil || ours {
		return err
	}
	text, quoted := err.Error(), ""
	_, redacted := errors.AsType[safeError](err)
	if r := responseOf(err); r.Code != "" && !redacted {
		quoted = fmt.Sprintf("%s (%s, HTTP %d)", r.Error(), r.Code, r.StatusCode)
		text = strings.Replace(text, r.Error(), quoted, 1)
	} else if request, ok := errors.AsType[*url.Error](err); ok {
		quoted = request.Err.Error()
	}
	text = s.hide(strings.ReplaceAll(text, quoted, s.hide(quoted, 1)), longSecret)
	words := strings.FieldsFunc(text, func(r rune) bool { return !unicode.IsPrint(r) || r == ' ' })
	return safeError{fmt.Sprintf("%.600s", strings.Join(words, " ")), err}
}

// hide replaces the credentials that have at least a length.
func (s Settings) hide(text string, length int) string {
	secrets := []string{s[SessionToken], s[SecretAccessKey]}
	// A user who is named after the bucket or the cluster is no secret, and hiding it would garble every URL.
	if !strings.Contains(s[Endpoint]+" "+s[Bucket]+" "+s[Cluster], s[AccessKeyID]) {
		secrets = append(secrets, s[AccessKeyID])
	}
	for _, proxy := range []string{s[HTTPProxy], s[HTTPSProxy]} {
		if u, err := url.Parse(proxy); err == nil {
			password, _ := u.User.Password()
			secrets = append(secrets, u.User.String(), password)
		}
	}
	for _, secret := range secrets {
		if len(secret) >= length {
			text = strings.NewReplacer(secret, "REDACTED", url.QueryEscape(secret), "REDACTED").Replace(text)
		}
	}
	return text
}
