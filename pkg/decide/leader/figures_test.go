package leader

import (
	"fmt"
	"strings"
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// The table of Reasons cannot import this package, so a test ties its figure to the constant.
func TestTheMessageQuotesTheFactorThatApplies(t *testing.T) {
	want := fmt.Sprintf("%d times as fast", factor)
	if got := (reason.Finding{Reason: reason.NoFasterDisk}).Message(); !strings.Contains(got, want) {
		t.Errorf("the message is %q, want %q in it", got, want)
	}
}
