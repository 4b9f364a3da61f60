package explain

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/diagnosis"
)

const noRisk = "it is never a risk, and its remedy is to wait"

// notFollowed says why no test makes a fault and follows the remedy of its finding.
var notFollowed = map[string]string{
	"MemberRestarting":    noRisk,
	"LearnerJoining":      noRisk,
	"FalseVoter":          "only the operator finds it, and the remedy is to wait for its repair, as the scenario false-voter does",
	"MemberWeak":          "only the operator finds it; the scenario half-broken-disks frees the disk and replaces the node",
	"LogWarnings":         "it stands for what no rule knows, and has no remedy of its own",
	"OOMKilled":           "the lab touches no cgroups, so its containers have no memory limit",
	"NodePressure":        "the lab's kubelets share the machine's disk, memory and process IDs, which a test must not use up",
	"NotRestarted":        "it takes a sosreport, and the lab's hosts have no journal for its remedy to read",
	"ClockDrift":          "all hosts have the machine's clock, and no namespace of Linux can shift it",
	"KubeletCertificates": "the lab's kubelets are given their certificates, and request none",
}

func TestTheRemedyOfEachFindingIsFollowedOrExcused(t *testing.T) {
	var tests []byte
	for _, name := range []string{
		"test/integration/etcd/faults_test.go", "test/integration/etcd/remedies_test.go", "test/integration/etcd/stalls_test.go",
		"test/integration/etcd/lasting_test.go", "lab/internal/scenarios/scenario/builtin/remedies.yaml",
		"lab/internal/scenarios/scenario/builtin/asleep-too-long.yaml",
	} {
		content, err := os.ReadFile(filepath.Join("..", "..", name))
		if err != nil {
			t.Fatal(err)
		}
		tests = append(tests, content...)
	}
	for _, kind := range diagnosis.Kinds() {
		followed := regexp.MustCompile(`("(\w+ )?|diagnosis\.|follow, )` + kind.Code + `\b`).Match(tests)
		if followed == (notFollowed[kind.Code] != "") {
			t.Errorf("%s: a test follows its remedy: %t; the excuse is %q", kind.Code, followed, notFollowed[kind.Code])
		}
	}
}
