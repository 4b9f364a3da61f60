package start

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
)

const (
	ours, theirs       uint64         = 0xc1, 0xc2
	survivor, us, gone facts.MemberID = 1, 2, 9
	here                              = "https://192.0.2.2:2380"
)

// world is one combination of the facts, with a word for each.
type world struct {
	data, list, remembered, others   string
	mountMissing, replaced, disabled bool
}

var (
	datas = map[string]Data{
		"none":                     {},
		"damaged":                  {Condition: Damaged},
		"of a listed member":       {Condition: Readable, Cluster: ours, Member: us},
		"of a member that is gone": {Condition: Readable, Cluster: ours, Member: gone},
		"of another cluster":       {Condition: Readable, Cluster: theirs, Member: us},
	}
	lists = map[string]*etcdclient.MemberList{
		"nobody answers":          nil,
		"this host is not listed": listOf(),
		"this host was added":     listOf(etcdclient.Member{ID: us, PeerURLs: []string{here}}),
		"this host has started":   listOf(etcdclient.Member{ID: us, Name: "b", PeerURLs: []string{here}, ClientURLs: []string{"https://192.0.2.2:2379"}}),
	}
	others     = map[string][2]string{"all answer": {}, "one is silent": {"192.0.2.1", ""}, "one has later data": {"192.0.2.3", "192.0.2.1"}}
	remembered = map[string]uint64{"nothing": 0, "the cluster that answers": ours, "another cluster": theirs}
)

func listOf(more ...etcdclient.Member) *etcdclient.MemberList {
	return &etcdclient.MemberList{ClusterID: ours, Members: append([]etcdclient.Member{
		{ID: survivor, Name: "a", PeerURLs: []string{"https://192.0.2.1:2380"}, ClientURLs: []string{"https://192.0.2.1:2379"}},
	}, more...)}
}

type row struct {
	situation string
	fits      func(world) bool
	want      Step
}

// The table says what is right for each combination; the first row that fits counts.
var table = []row{
	{"a disk that is missing is no empty directory (P21)", func(w world) bool { return w.mountMissing }, Stop},
	{"disabled data start neither alone nor with their own cluster",
		func(w world) bool {
			return w.disabled && (w.list == "nobody answers" || w.data != "of another cluster")
		}, Wait},
	{"three hosts that are switched on together come up alone (P11)",
		func(w world) bool {
			return w.list == "nobody answers" && strings.HasPrefix(w.data, "of ") && w.others == "all answer"
		}, StartOnData},
	{"hosts that were lost do not go on without the one that was restored (R17.1)",
		func(w world) bool { return w.list == "nobody answers" && strings.HasPrefix(w.data, "of ") }, Wait},
	{"without data there is nothing to start before somebody answers", func(w world) bool { return w.list == "nobody answers" }, Wait},
	{"data of another cluster go if the one that answers has taken its place (T1)",
		func(w world) bool { return w.data == "of another cluster" && w.replaced }, SetAside},
	{"data of another cluster go if the installer says that this host belongs to the one that answers",
		func(w world) bool {
			return w.data == "of another cluster" && w.remembered == "the cluster that answers"
		}, SetAside},
	{"else nobody knows which of two clusters is the right one", func(w world) bool { return w.data == "of another cluster" }, Stop},
	{"a removed member joins anew", func(w world) bool { return w.data == "of a member that is gone" }, SetAside},
	{"a member that the list names by its id starts on its data",
		func(w world) bool { return w.data == "of a listed member" && w.list != "this host is not listed" }, StartOnData},
	{"a member whose id is not listed was removed, whatever has its address", func(w world) bool { return w.data == "of a listed member" }, SetAside},
	{"a started member without its data has to be mended by the operator", func(w world) bool { return w.list == "this host has started" }, Report},
	{"what cannot be read and belongs to no started member makes way", func(w world) bool { return w.data == "damaged" }, SetAside},
	{"an empty host joins as the member that was added for it", func(w world) bool { return w.list == "this host was added" }, Join},
	{"an empty host waits until it is added", func(w world) bool { return w.list == "this host is not listed" }, Wait},
}

// check compares a decision with the first row that fits, and counts that as used.
func check(t *testing.T, w world, s Situation, used []int) {
	d := Decide(s)
	i := slices.IndexFunc(table, func(row row) bool { return row.fits(w) })
	used[i]++
	if d.Step != table[i].want {
		t.Errorf("%s: %+v: got %s (%s), want %s", table[i].situation, w, d.Step, d.Reason, table[i].want)
	}
	if goesOn := d.Step == StartOnData || d.Step == Join || d.Step == SetAside; d.Code == "" || goesOn != (d.Code == facts.HostStarting) {
		t.Errorf("%+v: step %s has code %q", w, d.Step, d.Code)
	}
	if d.Reason == "" || strings.Contains(d.Reason, "\n") {
		t.Errorf("%+v: the reason is %q, and must be one line", w, d.Reason)
	}
}

func TestEveryCombinationOfDataMembersAndMemory(t *testing.T) {
	used := make([]int, len(table))
	worlds := 0
	for data := range datas {
		for list := range lists {
			for memory := range remembered {
				for other, hosts := range others {
					for flags := range 8 {
						w := world{data, list, memory, other, flags&1 > 0, flags&2 > 0, flags&4 > 0}
						if w.disabled && datas[data].Condition != Readable || w.replaced && data != "of another cluster" {
							continue
						}
						worlds++
						check(t, w, Situation{
							Data: datas[data], List: lists[list], Cluster: remembered[memory], PeerURL: here, Silent: hosts[0], Later: hosts[1],
							MountMissing: w.mountMissing, Replaced: w.replaced, Disabled: w.disabled,
						}, used)
					}
				}
			}
		}
	}
	for i, row := range table {
		if used[i] == 0 {
			t.Errorf("no combination is one of %q", row.situation)
		}
	}
	if worlds != 720 {
		t.Errorf("%d combinations, want 720", worlds)
	}
}

// I16: where two clusters may live, both are named, so that a person can tell which one to keep.
func TestAHostBetweenTwoClustersNamesBoth(t *testing.T) {
	d := Decide(Situation{Data: datas["of another cluster"], List: listOf(), PeerURL: here})
	for _, id := range []uint64{ours, theirs} {
		if !strings.Contains(d.Reason, fmt.Sprintf("%x", id)) {
			t.Errorf("%q does not name cluster %x", d.Reason, id)
		}
	}
}

func TestDamagedDataOfAVoterStayUntilItIsRemovedAlsoIfTheHostHasAnotherAddress(t *testing.T) {
	s := Situation{Data: Data{Condition: Damaged, Cluster: ours, Member: us}, List: lists["this host has started"], PeerURL: "https://192.0.2.7:2380"}
	if d := Decide(s); d.Step != Report {
		t.Errorf("got %+v", d)
	}
}

func TestWhoeverWaitsForAClusterThatIsGoneReadsWhatToDo(t *testing.T) {
	d := Decide(Situation{Data: datas["of a listed member"], Later: "192.0.2.3"})
	if !strings.HasSuffix(d.Reason, "run quorum-restore.sh on 192.0.2.3") {
		t.Errorf("it says %q", d.Reason)
	}
}
