//go:build integration

package etcd

import (
	"errors"
	"fmt"
	"net"
	"net/netip"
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

// diagnosed waits until a code is that of the first risk, or until there is none for the code "". more are files of the
// gather, each as its name and its text.
func (c *cluster) diagnosed(t *testing.T, code string, more ...string) (first diagnosis.Finding) {
	t.Helper()
	// Lines in a log count as going on after up to three minutes, and then for two.
	c.poll(t, 2*time.Second, 3*time.Minute+patience, "the first finding is "+code, func(*etcdclient.Client) error {
		timeout := "15s"
		for _, h := range c.hosts {
			// etcdctl waits out its timeout for a member that does not listen.
			if conn, err := net.Dial("tcp", netip.AddrPortFrom(h.address, clientPort).String()); err != nil || conn.Close() != nil {
				timeout = "2s"
			}
		}
		r := explain.Inspect(c.gather(t, timeout, more...)).Diagnosis
		first = facts.First(r.Findings, func(f diagnosis.Finding) bool { return f.Severity != diagnosis.Info && !ofLoad.MatchString(f.Code) })
		if first.Code != code || r.Verdict == diagnosis.CannotTell {
			return fmt.Errorf("%s: %s\n%+v", r.Verdict, r.Summary, r.Findings)
		}
		t.Logf("%s: %s\n%s", r.Verdict, r.Summary, first.Remedy)
		return nil
	})
	return first
}

// oc stands in for `oc rsh -n NAMESPACE -c etcdctl POD`, `oc debug node/NAME -- chroot /host` and `ssh core@NAME sudo`.
const oc = `
on() { data=$HOSTS/$1/data; shift; for a; do shift; [ "$a" = /var/lib/etcd ] && a=$data; set -- "$@" "$a"; done; "$@"; }
ssh() { name=${1#core@}; [ "$2" = sudo ] && shift 2 && on "$name" "$@"; }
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

func TestTheRemediesForAFullDatabaseWork(t *testing.T) {
	t.Parallel()
	c := startTalking(t, fmt.Sprint("--quota-backend-bytes=", smallQuota))
	c.do(t, "head -c 100000 /dev/zero | tr '\\0' x | etcdctl put filling 2>&1 | grep 'database space exceeded'")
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
