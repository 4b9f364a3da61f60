package targetconfig

import (
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"net/netip"
	"slices"
	"strconv"
	"strings"
	"time"

	configv1 "github.com/openshift/api/config/v1"
	operatorv1 "github.com/openshift/api/operator/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/backup"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
)

// Settings are all that the static pods of two clusters can differ in.
type Settings struct {
	Image string
	// LogLevel is etcd's: debug or info.
	LogLevel string
	// Family is IPv4 or IPv6: that of the addresses by which members know each other (rule R11).
	Family string
	// Heartbeat and Election are etcd's times in milliseconds, Quota is the size in bytes that its database may have.
	Heartbeat, Election, Quota int64
	// MinTLSVersion is TLS1.2 or TLS1.3. CipherSuites are those for TLS 1.2, by the names of Go.
	MinTLSVersion string
	CipherSuites  []string
	// TryEvery is the time between two trial restores; zero if nobody has set one.
	TryEvery time.Duration
	// NoJournal: the administrator has switched the journal off (rule R16.8).
	NoJournal bool
	// RequireClientCert: port 9980 asks for a client certificate on all routes but the probes (rule R12.8).
	RequireClientCert bool
}

// variables configure etcd. Others look for these names. etcd refuses a list of ciphers together with TLS 1.3 as the minimum,
// which chooses its ciphers by itself (situation P12).
func (s Settings) variables() []any {
	variable := func(name, value string) any { return map[string]any{"name": name, "value": value} }
	all := []any{
		variable("ETCD_HEARTBEAT_INTERVAL", strconv.FormatInt(s.Heartbeat, 10)),
		variable("ETCD_ELECTION_TIMEOUT", strconv.FormatInt(s.Election, 10)),
		variable("ETCD_QUOTA_BACKEND_BYTES", strconv.FormatInt(s.Quota, 10)),
		variable("ETCD_TLS_MIN_VERSION", s.MinTLSVersion),
	}
	if len(s.CipherSuites) > 0 {
		all = append(all, variable("ETCD_CIPHER_SUITES", strings.Join(s.CipherSuites, ",")))
	}
	return all
}

const (
	gibibyte     = 1 << 30
	defaultQuota = 8
	// tryEvery is an annotation of the etcd resource, whose spec has no field for it.
	tryEvery = "etcd.openshift.io/trial-restore-every"
	// So are requireClientCert and keepJournal.
	keepJournal       = "etcd.openshift.io/journal"
	requireClientCert = "etcd.openshift.io/require-client-certificate"
)

// errUnread says that a revision must wait for a fact (rule R13.1).
var errUnread = errors.New("some inputs of the etcd pod have not been read")

// settingsFrom reads the settings from the objects of a pass. Errors: errUnread, or one that names the field that etcd cannot
// be configured from.
func settingsFrom(o *observe.Objects, image string) (Settings, error) {
	if !o.Etcd.Exists.Holds() || !o.Infrastructure.Exists.Holds() || !o.Network.Exists.Holds() || len(o.Network.Value.Status.ServiceNetwork) == 0 {
		return Settings{}, errUnread
	}
	spec := &o.Etcd.Value.Spec
	service, err := netip.ParsePrefix(o.Network.Value.Status.ServiceNetwork[0])
	if err != nil {
		return Settings{}, fmt.Errorf("read status.serviceNetwork of Network cluster: %w", err)
	}
	s := Settings{Image: image, LogLevel: "info", Family: "IPv4", Heartbeat: 100, Election: 1000, Quota: max(int64(spec.BackendQuotaGiB), defaultQuota) * gibibyte}
	if slices.Contains([]operatorv1.LogLevel{operatorv1.Debug, operatorv1.Trace, operatorv1.TraceAll}, spec.LogLevel) {
		s.LogLevel = "debug"
	}
	if service.Addr().Is6() {
		s.Family = "IPv6"
	}
	platform := o.Infrastructure.Value.Status.PlatformStatus
	if platform == nil && spec.HardwareSpeed == "" {
		return Settings{}, errors.New("etcd's timeouts depend on status.platformStatus of Infrastructure cluster, which is missing: set spec.controlPlaneHardwareSpeed of the etcd resource")
	}
	if isSlow(spec.HardwareSpeed, platform) {
		s.Heartbeat, s.Election = 500, 2500
	}
	if text, set := o.Etcd.Value.Annotations[tryEvery]; set {
		if s.TryEvery, err = time.ParseDuration(text); err != nil || s.TryEvery < backup.Every || s.TryEvery > backup.TryAtLeastEvery {
			return Settings{}, fmt.Errorf("annotation %s of the etcd resource is %q: set it to a duration from %.0fh to %.0fh, or remove it",
				tryEvery, text, backup.Every.Hours(), backup.TryAtLeastEvery.Hours())
		}
	}
	for _, name := range []string{requireClientCert, keepJournal} {
		if text, set := o.Etcd.Value.Annotations[name]; set && text != "true" && text != "false" {
			return Settings{}, fmt.Errorf(`annotation %s of the etcd resource is %q: set it to "true" or "false", or remove it`, name, text)
		}
	}
	s.RequireClientCert, s.NoJournal = o.Etcd.Value.Annotations[requireClientCert] == "true", o.Etcd.Value.Annotations[keepJournal] == "false"
	s.MinTLSVersion, s.CipherSuites, err = security(spec)
	return s, err
}

// isSlow: unless a person says otherwise, etcd gets longer times on two clouds with slower disks and networks.
func isSlow(speed operatorv1.ControlPlaneHardwareSpeed, platform *configv1.PlatformStatus) bool {
	if speed != "" {
		return speed == operatorv1.SlowerHardwareSpeed
	}
	return platform.Type == configv1.AzurePlatformType ||
		platform.Type == configv1.IBMCloudPlatformType && platform.IBMCloud != nil && platform.IBMCloud.ProviderType == configv1.IBMCloudProviderTypeVPC
}

// security translates the observed TLS profile for etcd.
func security(spec *operatorv1.EtcdSpec) (minimum string, ciphers []string, err error) {
	var config struct {
		ServingInfo struct {
			MinTLSVersion configv1.TLSProtocolVersion `json:"minTLSVersion"`
			CipherSuites  []string                    `json:"cipherSuites"`
		} `json:"servingInfo"`
	}
	for _, layer := range []struct {
		field string
		raw   []byte
	}{{"observedConfig", spec.ObservedConfig.Raw}, {"unsupportedConfigOverrides", spec.UnsupportedConfigOverrides.Raw}} {
		if len(layer.raw) == 0 {
			continue
		}
		if err := json.Unmarshal(layer.raw, &config); err != nil {
			return "", nil, fmt.Errorf("read servingInfo in spec.%s of the etcd resource: %w", layer.field, err)
		}
	}
	switch config.ServingInfo.MinTLSVersion {
	case "":
		return "", nil, errUnread
	case configv1.VersionTLS13:
		return "TLS1.3", nil, nil
	}
	// etcd knows no older minimum than 1.2.
	for _, suite := range tls.CipherSuites() {
		if slices.Contains(suite.SupportedVersions, tls.VersionTLS12) && slices.Contains(config.ServingInfo.CipherSuites, suite.Name) {
			ciphers = append(ciphers, suite.Name)
		}
	}
	if len(ciphers) == 0 {
		return "", nil, fmt.Errorf("etcd supports none of the ciphers for TLS 1.2 that spec.tlsSecurityProfile of APIServer cluster asks for (%s): add one from the Intermediate profile",
			strings.Join(config.ServingInfo.CipherSuites, ", "))
	}
	return "TLS1.2", ciphers, nil
}
