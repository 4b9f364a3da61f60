package replacement

import (
	"strings"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	ft "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
)

// R22.1
func TestOnlyItsLikeTakesThePlaceOfAMachine(t *testing.T) {
	d := ft.D.Machine()
	zones := all(ft.InZone("a", ft.A), ft.InZone("b", ft.B), ft.InZone("c", ft.C))
	in := func(zone string, add func(...ft.Host) ft.Edit) ft.Edit { return all(add(ft.D), ft.InZone(zone, ft.D)) }
	arbiter := func(add func(...ft.Host) ft.Edit) ft.Edit { return all(ft.Arbiter(ft.C), add(ft.D), ft.Arbiter(ft.D)) }
	aged := func(m facts.MachineName, age time.Duration) func(*Input) { return func(in *Input) { in.Age[m] = age } }
	down, stuck := dead(ft.A), created(ft.NewMachine)
	for name, test := range map[string]struct {
		edit   ft.Edit
		change func(*Input)
		action Action
		fresh  facts.MachineName
		says   string
	}{
		"a voter in its zone":       {in("a", ft.Voter), nil, Delete, d, "machine-d takes the place of machine-a"},
		"a zone is not known yet":   {ft.NewMachine(ft.D), nil, Wait, d, "oc delete machines.machine.openshift.io machine-d"},
		"a voter in an empty zone":  {in("d", ft.Voter), nil, Delete, d, "from zone a to zone d, which then has 1 of 3"},
		"a voter in another's zone": {in("b", ft.Voter), nil, Blocked, copyOfA, "to zone b, which would then have 2"},
		"a node in another's zone":  {in("b", ft.NewNode), nil, Blocked, copyOfA, "none can take the place of machine-a"},
		"dead, a node in another's": {all(down, in("b", ft.NewNode)), nil, Create, copyOfA, "machine-d is not used"},
		"five in three zones": {all(five, ft.InZone("a", ft.D), ft.InZone("b", ft.E), ft.Learner(ft.F), ft.InZone("c", ft.F)),
			nil, Delete, ft.F.Machine(), "which then has 2 of 5"},

		"a spare arbiter":            {arbiter(ft.Voter), nil, Blocked, copyOfA, "it is an arbiter, and machine-a is a master"},
		"an arbiter joins":           {arbiter(ft.Learner), nil, Blocked, copyOfA, "it is an arbiter"},
		"dead, a spare arbiter":      {all(down, arbiter(ft.Voter)), nil, Create, copyOfA, "it is an arbiter"},
		"deleted, a spare arbiter":   {all(ft.Deleting(ft.A), arbiter(ft.Voter)), nil, Create, copyOfA, "it is an arbiter"},
		"a master for the arbiter":   {all(ft.Arbiter(ft.A), down, ft.NewNode(ft.D)), nil, Create, copyOfA, "it is a master"},
		"an arbiter for it":          {all(in("a", ft.Voter), ft.Arbiter(ft.A, ft.D)), nil, Delete, d, ""},
		"the arbiter alone":          {ft.Arbiter(ft.A), nil, Create, copyOfA, ""},
		"a master beside an arbiter": {ft.Arbiter(ft.C), nil, Create, copyOfA, ""},
		"the other master's successor": {all(down, arbiter(ft.Voter), ft.Deleting(ft.B), ft.NewNode(ft.E)), nil,
			Create, copyOfA, "needed in the place of another"},

		"four old voters":          {ft.Voter(ft.D), aged(d, 2*SpareAge), Blocked, copyOfA, "raise the desired number"},
		"the newest of four":       {ft.Voter(ft.D), aged(ft.A.Machine(), time.Second), Blocked, copyOfA, "not a new Machine"},
		"dead, four old voters":    {all(down, ft.Voter(ft.D)), aged(d, 2*SpareAge), Create, copyOfA, "not a new Machine"},
		"an older node":            {ft.Learner(ft.D), aged(d, month), Delete, d, ""},
		"dead, an older lost host": {all(down, ft.Voter(ft.D), dead(ft.D), ft.MemberGone(ft.D)), aged(d, month), Create, copyOfA, "not a new"},
		"dead, five voters":        {all(down, ft.Voter(ft.D, ft.E)), nil, Blocked, ft.E.Machine(), "would get no vote"},
		"shrinking by hand":        {all(ft.Deleting(ft.A), ft.Voter(ft.D)), aged(d, month), Wait, "", "is being deleted"},
		"growing to five":          {all(ft.Voter(ft.D), ft.Learner(ft.E)), nil, Blocked, ft.E.Machine(), "3 voters are desired"},
		"a second try by hand":     {all(ft.NewMachine(ft.E), ft.Learner(ft.D)), nil, Delete, d, ""},

		"made after the copy":            {all(down, stuck, in("b", ft.NewNode)), nil, Delete, d, "which then has 2 of 3 voters"},
		"alive, made after the copy":     {all(stuck, in("b", ft.Learner)), nil, Delete, d, string(copyOfA) + " is not needed"},
		"neither is ready":               {all(down, stuck, ft.NewMachine(ft.D)), nil, Wait, copyOfA, "create another Machine"},
		"both are ready":                 {all(down, created(ft.NewNode), in("b", ft.NewNode)), nil, Delete, copyOfA, ""},
		"made before the copy":           {all(down, in("b", ft.NewNode), stuck), nil, Wait, copyOfA, "machine-d is not used"},
		"it votes, and was there before": {all(in("b", ft.Voter), stuck), nil, Wait, copyOfA, "machine-d is not used"},
		"the copy is overdue": {all(down, in("b", ft.NewNode), stuck), func(in *Input) {
			in.Age[d], in.Age[copyOfA] = time.Hour, bootTimeout+time.Second
		}, Delete, d, "WARNING"},
		"the copy has failed": {all(down, in("b", ft.NewNode), created(ft.NewMachine, failed(ft.F))), nil, Delete, d, "WARNING"},
		"the copy is deleted": {all(down, created(ft.NewMachine, ft.Deleting(ft.F)), in("b", ft.NewNode)), nil, Delete, d, ""},
		"no copy can be made": {all(down, in("b", ft.NewNode)), func(in *Input) { in.NoNewMachine = "static" }, Delete, d, "WARNING"},

		"gone, the copy is left": {all(ft.Voter(ft.D), created(ft.NewMachine, failed(ft.F)), aIsGone), nil, Done, "", "is not needed"},
		"gone, the new master does not vote": {all(arbiter(ft.Voter), created(ft.Learner), aIsGone),
			func(in *Input) { in.New = copyOfA }, Wait, "", ""},
	} {
		in := input(false, zones, test.edit)
		if test.change != nil {
			test.change(&in)
		}
		got := Next(in)
		if got.Action != test.action || got.New != test.fresh || !strings.Contains(got.Why+strings.Join(got.Notes, " "), test.says) {
			t.Errorf("%s: got %+v, want %s, %s and %q", name, got, test.action, test.fresh, test.says)
		}
	}
}
