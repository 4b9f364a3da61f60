package explain

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/diagnosis"
)

const (
	noRisk       = "it is never a risk, and its remedy is to wait"
	noCommand    = "it needs a member that runs on while its disk fails or stalls for long. Its remedy has no command"
	sameRemedy   = "real etcd has it only below another finding, whose remedy is followed"
	notInTheLab  = "the lab has no fault that makes it"
	takesTooLong = "it begins or ends only after half an hour or more"
)

// notFollowed says why no test makes a fault and follows the remedy of its finding.
var notFollowed = map[string]string{
	"MemberRestarting": noRisk, "LearnerJoining": noRisk,

	"Overloaded": noCommand, "MemberBehind": noCommand, "MaintenanceFails": noCommand, "SnapshotsFail": noCommand,

	"ClusterIDMismatch": sameRemedy, "HashesDiffer": sameRemedy, "StrayPeer": sameRemedy, "NoLeader": sameRemedy,
	"MemberNotListed": sameRemedy,

	"OOMKilled": notInTheLab, "KubeletCertificates": notInTheLab, "NodePressure": notInTheLab, "ClockDrift": notInTheLab,
	"PeerNetwork": notInTheLab, "VoterIsLearner": notInTheLab,

	"LearnerStuck": takesTooLong, "Restarted": takesTooLong,

	"StoppedFromOutside":  "its remedy reads the kubelet's journal, which the lab's hosts lack",
	"CertificateExpired":  "the lab has no API to gather from then; asleep-too-long follows the page that it names",
	"CertificateExpiring": "its remedy has no command; asleep-too-long shows that the operator renews",
	"AlertFiring":         "its remedy is the alert's runbook",
	"LogWarnings":         "it stands for what no rule knows, and has no remedy of its own",
}

func TestTheRemedyOfEachFindingIsFollowedOrExcused(t *testing.T) {
	var tests []byte
	for _, name := range []string{
		"test/integration/etcd/faults_test.go", "test/integration/etcd/remedies_test.go", "test/integration/etcd/stalls_test.go",
		"lab/internal/scenarios/scenario/builtin/remedies.yaml",
	} {
		content, err := os.ReadFile(filepath.Join("..", "..", name))
		if err != nil {
			t.Fatal(err)
		}
		tests = append(tests, content...)
	}
	for _, kind := range diagnosis.Kinds() {
		followed := regexp.MustCompile(`("|diagnosis\.|follow, )` + kind.Code + `\b`).Match(tests)
		if followed == (notFollowed[kind.Code] != "") {
			t.Errorf("%s: a test follows its remedy: %t; the excuse is %q", kind.Code, followed, notFollowed[kind.Code])
		}
	}
}
