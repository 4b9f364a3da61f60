package explain

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
)

func TestAdviceFromBeforeQuorumWasLostIsNotRepeated(t *testing.T) {
	for lost, edits := range map[bool][]factstest.Edit{
		false: {factstest.HostDead(factstest.B, time.Hour)},
		true:  {factstest.HostDead(factstest.B, time.Hour), factstest.HostDead(factstest.C, time.Hour)},
	} {
		g := stockGather(t, edits...)
		g.replace(etcdResource, "FSyncController", "ExplanationController")
		g.replace(clusterOperator, "Progressing, status: 'False'", "Progressing, status: 'True', message: OLD-ADVICE")
		for _, subcommand := range []string{"explain --details", "preflight"} {
			if text, _ := g.run(strings.Fields(subcommand + " --from-dir")...); strings.Contains(text, "OLD-ADVICE") == lost {
				t.Errorf("%s, quorum lost: %v\n%s", subcommand, lost, text)
			}
		}
	}
}

func TestAMemberIsRemovedByHandOnlyWhereThisOperatorAddsItAgain(t *testing.T) {
	id := uint64(factstest.New().Members[1].ID)
	for _, ours := range []bool{false, true} {
		g := stockGather(t)
		if ours {
			g.replace(etcdResource, "FSyncController", "ExplanationController")
		}
		g.replace(alarmFile, `"alarms":null`, fmt.Sprintf(`"alarms":[{"memberID":%d,"alarm":2}]`, id))
		if text, _ := g.run("explain", "--details", "--from-dir"); strings.Contains(text, "member remove") != ours {
			t.Errorf("this operator is in charge: %v\n%s", ours, text)
		}
	}
}
