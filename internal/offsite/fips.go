package offsite

import (
	"crypto/fips140"
	"errors"
)

var errFIPS = errors.New("this binary runs in FIPS mode, and age encrypts with X25519 and ChaCha20, which are not approved; " +
	"see docs/install.md#fips")

// CheckFIPS returns an error if age may not be used in this process. Whoever gets it must not go on without encryption.
func CheckFIPS() error {
	if fips140.Enabled() {
		return errFIPS
	}
	return nil
}
