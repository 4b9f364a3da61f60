package exhaustive

import (
	"go/ast"
	"go/parser"
	"go/token"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// vocabulary is the file that declares the rule ids and Reasons as constants; the source is the only complete list.
const vocabulary = "../../pkg/decide/reason/table.go"

// neverCited are the ids and Reasons that no small world can make a core cite, and why. One that is cited after all fails
// the test, so the list cannot grow stale.
var neverCited = map[string]string{
	"FactsContradict": "a world has no object twice, since each host has one of everything; the tables of the cores test it",

	"UpdatingPeerURL": "no host of these worlds reports its data; pkg/decide/membership enumerates changes of address",
	"PeerURLInUse":    "no host of these worlds reports its data; pkg/decide/membership enumerates changes of address",

	"RemovingMovedLearner": byGate, "R17.13": byGate, "FalseVoter": byGate, "RemovingFalseVoter": byGate, "VoteUnconfirmed": byTables,

	"R21.6": byGate, "WaitingForWeakVoter": byGate, "LearnerCannotCarry": byGate, "LeaderLeavesFailingDisk": byGate,
	"DrainsWaitForWeakVoter": byTables, "LearnerAppliesNothing": byTables, "MemberNotSteadyYet": byTables,
	"MemberDiskFull": byTables, "MemberDiskTooSlow": byTables, "MemberDiskHangs": byTables, "MemberUnsteady": byTables,
	"PeerLinkLosesPackets": byTables, "PeerLinkDropsLargePackets": byTables, "PeerLinkSlow": byTables, "PeerLinkFlaps": byTables,

	"AlarmOfRemovedMember":   "a world has only alarms of its members; the tables of pkg/decide test it",
	"MemberOfAnotherCluster": "a world has one cluster; the tables of pkg/decide test it",

	"ReceivingSnapshot": byTransfer, "LearnerOpensDatabase": byTransfer,

	"R4.10":               byMigration,
	"MachineMigrating":    byMigration,
	"WaitingForMigration": byMigration,

	"R4.11": byTables, "DrainingNode": byTables, "DrainTimedOut": byTables, "R1.6": byTables, "QuorumInOneZone": byTables,
	"TooFewMasters": byTables, "WaitingForReplacementMaster": byTables, "WaitingForReplacementArbiter": byTables,

	"R21.2": byGate, "R21.3": byGate, "R10.6": byGate,
	"PeerLinkUnknown": byGate, "WaitingForPeerLink": byGate, "LearnerWaitsForPeerLink": byGate, "GuardOfSpareVoter": byGate,
	"LeaderLeavesBrokenLink": byGate, "WaitingForOpenCall": byGate, "OpenCallsUnknown": byGate, "RestartingAtNewAddress": byGate,

	"R21.4": byReport, "PeerLinkBroken": byReport, "WaitingForLeaderMove": byController,

	"ManifestMovedAway": "it rests on the operator's memory of earlier passes; the tests of the rollout core give it",

	"R14.10": byObserver, "NodeIsWorker": byObserver,

	"R10.2":                 byController,
	"ChangeOutcomeUnknown":  byController,
	"LeaderUnknown":         byController,
	"ComparisonFailed":      byController,
	"R19":                   byController,
	"DailyComparisonFailed": byController,
	"LeaseNotFresh":         byController,
	"DecidedAnew":           byController,
	"RefusedByAPIServer":    byController,
	// The model has the rollouts of API servers.
	"WaitingForAPIServerPod": byRollouts, "APIServerRolloutWaitsForNode": byRollouts, "APIServerNeedsLeavingMember": byRollouts,
	// Reported for a Machine that the cores have let go.
	"MachineHeldByCordonedNode": byController,
	"MachineHeldByOtherDrain":   byController,
	"RefusedByEtcd":             byController,
}

const byRollouts = "no API server of a world rolls out; the model and the tables of pkg/decide test it"

const byTransfer = "no host of a world reports a snapshot; the tables of pkg/decide test it"

const byMigration = "no Machine of a world migrates; the model and the tables of pkg/decide test it"

const byTables = "a world has no arbiter, no Cluster API and no record of zones; the tables of pkg/decide test it"

const byGate = "a world has no links, open calls or new addresses; model.TestModel cites it"

const byObserver = "a world has no workers; the tests of pkg/observe give it"

const byReport = "it is reported beside the decisions; the tests of the conditions and of explain give it"

const byController = "it reports what became of carrying a decision out; the tests of the controllers give it"

// declared returns the values of all constants of a type in the vocabulary.
func declared(t *testing.T, typeName string) []string {
	t.Helper()
	file, err := parser.ParseFile(token.NewFileSet(), vocabulary, nil, parser.SkipObjectResolution)
	if err != nil {
		t.Fatal(err)
	}
	var values []string
	for _, declaration := range file.Decls {
		group, ok := declaration.(*ast.GenDecl)
		if !ok || group.Tok != token.CONST {
			continue
		}
		for _, spec := range group.Specs {
			s := spec.(*ast.ValueSpec)
			if name, ok := s.Type.(*ast.Ident); !ok || name.Name != typeName {
				continue
			}
			for _, v := range s.Values {
				literal, ok := v.(*ast.BasicLit)
				if !ok {
					t.Fatalf("a constant of type %s is not a literal", typeName)
				}
				value, err := strconv.Unquote(literal.Value)
				if err != nil {
					t.Fatal(err)
				}
				values = append(values, value)
			}
		}
	}
	if len(values) == 0 {
		t.Fatalf("%s declares no constant of type %s", vocabulary, typeName)
	}
	return values
}

// checkCitations: every rule and every Reason that a decision can give was given somewhere, and none besides. A rule that
// is never the reason of anything is a rule that the worlds do not reach, or that no core follows.
func checkCitations(t *testing.T, checkers []*checker) {
	rules, reasons := declared(t, "Rule"), declared(t, "Reason")
	cited := map[string]bool{}
	for _, entry := range reason.Entries {
		// pkg/decide/certificates, backup, restore and defrag have worlds of their own, and so have the causes that hosts report.
		if slices.Contains([]string{"Certificates", "Backups", "Restores", "Defragmentation", "Slow disks", "Holds", "Hosts"}, entry.Group) {
			cited[string(entry.Rule)], cited[string(entry.Reason)] = true, true
		}
	}
	for _, c := range checkers {
		for r := range c.cited {
			rule := reason.Finding{Reason: r}.Rule()
			cited[string(rule)], cited[string(r)] = true, true
			if !slices.Contains(rules, string(rule)) || !slices.Contains(reasons, string(r)) {
				t.Errorf("%s of rule %q is cited, but not declared", r, rule)
			}
		}
	}
	var missing []string
	for _, id := range slices.Concat(rules, reasons) {
		why, excused := neverCited[id]
		switch {
		case cited[id] && excused:
			t.Errorf("%s is cited, although it was said that it cannot be: %s", id, why)
		case !cited[id] && !excused:
			missing = append(missing, id)
		}
	}
	if len(missing) > 0 {
		t.Errorf("no world makes a core cite %s", strings.Join(missing, ", "))
	}
	t.Logf("%d rules and %d Reasons are declared; all are cited but %d, each with a reason written down", len(rules), len(reasons), len(neverCited))
}
