//go:build integration

package etcd

import (
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/diagnosis"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient/etcdclienttest"
	"github.com/openshift/cluster-etcd-operator/pkg/explain"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/mustgather"
)

// startTalking starts three members that log at the level of a pod.
func startTalking(t *testing.T, flags ...string) *cluster {
	t.Helper()
	c := start(t, etcdclienttest.Options{Voters: 3})
	for _, h := range c.hosts {
		h.process.Kill()
		h.more = append([]string{"--log-level=info"}, flags...)
	}
	for _, h := range c.hosts {
		c.run(t, h)
	}
	for _, h := range c.hosts {
		c.serves(t, h)
	}
	return c
}

// ofLoad matches the findings that a busy test machine causes.
var ofLoad = regexp.MustCompile(`^(Slow.*|LateHeartbeats|FrequentElections|LeaderLost)$`)

// risks waits until the first risk has the first code and further risks have the others, or without codes until there is none.
func (c *cluster) risks(t *testing.T, gather func() *mustgather.Gathered, codes ...string) (found []diagnosis.Finding) {
	t.Helper()
	// Lines in a log count as going on after up to three minutes, and then for two.
	c.poll(t, 2*time.Second, 3*time.Minute+patience, fmt.Sprint("the risks are ", codes), func(*etcdclient.Client) error {
		r := explain.Inspect(gather()).Diagnosis
		all := slices.DeleteFunc(slices.Clone(r.Findings), func(f diagnosis.Finding) bool {
			return f.Severity == diagnosis.Info || ofLoad.MatchString(f.Code)
		})
		found = nil
		for _, code := range codes {
			if i := slices.IndexFunc(all, func(f diagnosis.Finding) bool { return f.Code == code }); i == 0 || i > 0 && len(found) > 0 {
				found = append(found, all[i])
			}
		}
		if len(found) < len(codes) || len(codes) == 0 && len(all) > 0 {
			return fmt.Errorf("%s: %s\n%+v", r.Verdict, r.Summary, r.Findings)
		}
		t.Logf("%s: %s\n%+v", r.Verdict, r.Summary, found)
		return nil
	})
	return found
}

// diagnosed is risks for a gather that shows the members' health. codes are divided by spaces, and the first finding is returned.
// more are files of the gather, each as its name and its text.
func (c *cluster) diagnosed(t *testing.T, codes string, more ...string) diagnosis.Finding {
	t.Helper()
	var last *mustgather.Gathered
	found := c.risks(t, func() *mustgather.Gathered {
		last = c.gatherNow(t, more...)
		return last
	}, strings.Fields(codes)...)
	if r := explain.Inspect(last).Diagnosis; r.Verdict == diagnosis.CannotTell {
		t.Fatal(r.Summary)
	}
	return append(found, diagnosis.Finding{})[0]
}

// oc stands in for `oc rsh -n NAMESPACE -c etcdctl POD`, `oc debug node/NAME -- chroot /host`, `ssh core@NAME sudo` and
// `sudo crictl exec`. The hosts share one loopback interface, so localhost is the first that runs.
const oc = `
on() { data=$HOSTS/$1/data; shift; for a; do shift; [ "$a" = /var/lib/etcd ] && a=$data; set -- "$@" "$a"; done; "$@"; }
ssh() { name=${1#core@}; [ "$2" = sudo ] && shift 2 && on "$name" "$@"; }
sudo() { "$@"; }
crictl() {
	[ "$1" = exec ] || { echo container; return; }
	shift 2
	for a; do shift; [ "$a" = ETCDCTL_ENDPOINTS=https://localhost:2379 ] && a=ETCDCTL_ENDPOINTS=$LOCALHOST; set -- "$@" "$a"; done
	"$@"
}
oc() {
	case "$1 $2 $3 $4 $5" in
	"rsh -n openshift-etcd -c etcdctl") shift 6; "$@" ;;
	"debug node/"*" -- chroot /host") name=${2#node/}; shift 5; on "$name" "$@" ;;
	*) false ;;
	esac
}
`

// shell runs a command line with the environment of a stock pod, in which etcdctl has all endpoints.
func (c *cluster) shell(t *testing.T, line string) (string, error) {
	command := exec.CommandContext(t.Context(), "sh", "-c", oc+line)
	command.Env = []string{
		"PATH=" + filepath.Dir(etcdBinary) + ":" + os.Getenv("PATH"), "ETCDCTL_ENDPOINTS=" + strings.Join(c.Endpoints(), ","),
		"ETCDCTL_CERT=" + c.files.Certificate, "ETCDCTL_KEY=" + c.files.Key, "ETCDCTL_CACERT=" + c.files.Authorities,
		"HOSTS=" + c.folder,
	}
	if h := facts.First(c.hosts, func(h *host) bool { return h.process != nil && h.process.runs() }); h != nil {
		command.Env = append(command.Env, "LOCALHOST="+h.url(clientPort))
	}
	output, err := command.CombinedOutput()
	if err != nil {
		err = fmt.Errorf("%s: %w: %s", line, err, output)
	}
	return string(output), err
}

// do runs a command line until it succeeds: etcd refuses changes of the member list just after a start.
func (c *cluster) do(t *testing.T, line string) {
	t.Helper()
	c.eventually(t, line, func(*etcdclient.Client) error {
		_, err := c.shell(t, line)
		return err
	})
}

var commandIn = regexp.MustCompile("`([^`]+)`")

// follow runs each command of a remedy once, as it is printed, and checks quorum after it. words does what the remedy says
// in words: before its first change, or else at its end.
func (c *cluster) follow(t *testing.T, remedy string, words func()) {
	t.Helper()
	for _, command := range commandIn.FindAllStringSubmatch(remedy, -1) {
		if regexp.MustCompile("compact|defrag|disarm").MatchString(command[1]) {
			words()
			words = nothing
		}
		output, err := c.shell(t, command[1])
		if exit := (*exec.ExitError)(nil); errors.As(err, &exit) && exit.ExitCode() == 127 && !strings.Contains(command[1], "etcdctl") {
			t.Logf("this machine lacks a tool that hosts have: %v", err)
			continue
		}
		must(t, err)
		if strings.Count(output, "Finished defragmenting") > 1 {
			t.Errorf("%s reached several members: %s", command[1], output)
		}
		_, err = c.shell(t, "etcdctl get quorum --command-timeout=30s")
		must(t, err)
	}
	words()
}

func nothing() {}

func (c *cluster) idOf(h *host) facts.MemberID {
	for id, other := range c.ids {
		if other == h {
			return id
		}
	}
	return 0
}

// overfill succeeds once the database is full.
const overfill = "head -c 100000 /dev/zero | tr '\\0' x | etcdctl put filling 2>&1 | grep 'database space exceeded'"

func TestTheRemedyForAFullDatabaseWorksBesideALostHost(t *testing.T) {
	t.Parallel()
	c := startTalking(t, fmt.Sprint("--quota-backend-bytes=", smallQuota))
	c.follower(t).process.Kill()
	c.do(t, overfill)
	removal, _, _ := strings.Cut(c.diagnosed(t, diagnosis.AlarmRaised+" MemberDown").Remedy, "and run `explain` again")
	if !strings.Contains(removal, "member remove") {
		t.Fatalf("the remedy waits for the lost host: %s", removal)
	}
	c.follow(t, removal, nothing)
	c.follow(t, c.diagnosed(t, diagnosis.AlarmRaised).Remedy, func() { c.do(t, "etcdctl del filling") })
	c.do(t, "etcdctl put small value")
}

func TestTheRemediesForAFullDatabaseWork(t *testing.T) {
	t.Parallel()
	c := startTalking(t, fmt.Sprint("--quota-backend-bytes=", smallQuota))
	c.do(t, overfill)
	c.follow(t, c.diagnosed(t, diagnosis.AlarmRaised).Remedy, func() { c.do(t, "etcdctl del filling") })
	c.diagnosed(t, "")
	c.do(t, "etcdctl put small value")

	// A member that is gone leaves its alarm behind.
	c.MarkCorrupt(t, 99)
	c.follow(t, c.diagnosed(t, diagnosis.AlarmRaised).Remedy, nothing)
	c.diagnosed(t, "")
}

func TestTheRemedyForAMovedAddressWorks(t *testing.T) {
	t.Parallel()
	c := startTalking(t)
	h := c.follower(t)
	more := []string{"cluster-scoped-resources/operator.openshift.io/etcds/cluster.json",
		`{"metadata":{"name":"cluster"},"status":{"conditions":[{"type":"ExplanationControllerDegraded","status":"False"}]}}`}
	for _, h := range c.hosts {
		more = append(more, "cluster-scoped-resources/core/nodes/"+h.name+".json", fmt.Sprintf(`{"metadata":{"name":%q,
			"labels":{"node-role.kubernetes.io/master":""}},"status":{"addresses":[{"type":"InternalIP","address":"%s"}]}}`, h.name, h.address))
	}
	old := host{address: addressIn(c.network, 99)}
	c.do(t, fmt.Sprintf("etcdctl member update %s --peer-urls=%s", c.idOf(h), old.url(peerPort)))
	c.follow(t, c.diagnosed(t, "AddressMoved", more...).Remedy, nothing)
	c.diagnosed(t, "", more...)
}

func skipSlowRemedies(t *testing.T) {
	t.Helper()
	if os.Getenv("SLOW_REMEDIES") == "" {
		t.Skip("it takes minutes: make test-remedies")
	}
}

func TestSlowRemediesForLinks(t *testing.T) {
	skipSlowRemedies(t)
	t.Parallel()
	c := startTalking(t)
	var followers []*host
	c.eventually(t, "there are two followers", func(client *etcdclient.Client) error {
		if followers = slices.DeleteFunc(slices.Clone(c.hosts), func(h *host) bool {
			header, status, err := client.Status(t.Context(), h.url(clientPort))
			return err != nil || status.Leader == 0 || status.Leader == header.Member
		}); len(followers) != 2 {
			return errors.New("there are not")
		}
		return nil
	})
	c.gates.separate(followers...)
	f := c.diagnosed(t, "PeerUnreachable")
	if !slices.Equal(f.Members, []string{followers[0].name, followers[1].name}) || !strings.Contains(f.Remedy, "cannot spare") {
		t.Errorf("%+v", f)
	}
	c.follow(t, f.Remedy, func() { c.gates.separate() })
	c.diagnosed(t, "")

	h := followers[0]
	h.process.Kill()
	other := etcdclienttest.NewAuthority(t)
	etcdclienttest.WriteFiles(t, h.folder, other.Issue(t, h.name, h.address.AsSlice(), net.IPv4(127, 0, 0, 1)), c.authority)
	c.run(t, h)
	c.follow(t, c.diagnosed(t, "CertificateRejected").Remedy, func() {
		h.process.Kill()
		c.certify(t, h)
		c.run(t, h)
	})
	c.diagnosed(t, "")
}
