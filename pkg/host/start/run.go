package start

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/names"
)

// The ports of a member.
const (
	ClientPort = 2379
	PeerPort   = facts.PeerPort
)

const (
	// pause is how long a member waits before it decides anew, and patience how long before it reports that it has lost its data.
	pause    = time.Second
	patience = 20 * time.Second
	// The operator usually adds a member within addWindow, so a new host asks every addInterval until then.
	addInterval, addWindow = 200 * time.Millisecond, 20 * time.Second
)

// Config says which member starts, and how.
type Config struct {
	// Name is that of the node, which its member has as well.
	Name string
	// Addresses are the node's. The member gets the first that Family, IPv4 or IPv6, allows. If none is known, it keeps the address
	// of its last start.
	Addresses []string
	Family    string
	// DataDirectory is etcd's. HostFolder holds what the host remembers, and must not be on the same disk.
	DataDirectory, HostFolder string
	// TLS are the files with which the other members are asked.
	TLS etcdclient.TLSFiles
	// Probes is where the probes of the pod are answered until etcd does it, such as 127.0.0.1:2381; etcd listens there
	// later. Listen are all addresses that etcd will listen on, and Grace is how long a pod that is ending may hold them.
	Probes string
	Listen []string
	Grace  time.Duration
	// Logs has no effect. Earlier releases looked for damage in the container's logs.
	Logs string
	// Now dates what is set aside.
	Now func() time.Time
	// Log takes one line for each reason to wait, to start or to stop.
	Log io.Writer
	// Prepare, if set, is told right before Start how the data is to be compared with that of the other members.
	Prepare func(Checks)
	// OnHold, if given, is called each time the decision is to wait or to refuse.
	OnHold func()
	// CatchUp, if set, runs the etcd of a member that joins until it has the cluster's data, unless that is large. Start follows.
	CatchUp func(ctx context.Context, environment map[string]string) error
	// Start puts etcd in the place of this process, with these variables besides its own; it returns only if that fails.
	Start func(environment map[string]string) error
}

// Run decides how the member starts until it has started. It returns an error when only a person can help; nil when ctx
// has ended.
func Run(ctx context.Context, c Config) error { return withCode(c.run(ctx)) }

func (c Config) run(ctx context.Context) error {
	client := etcdclient.New(etcdclient.Config{TLS: c.TLS})
	defer client.Close()
	probes := answerProbes(c.Probes)
	defer probes.close()
	said, began, heard := "", c.Now(), map[string]reported{}
	var broken Data
	for ctx.Err() == nil {
		if err := takeRestored(ctx, c.DataDirectory, c.HostFolder); err != nil {
			return err
		}
		s, last, unheard, err := c.observe(ctx, client, heard)
		if err != nil {
			return err
		}
		c.noteDamage(&s, broken)
		d := Decide(s)
		if d.Step == Wait && (s.Data.Condition == Empty || !files.Exists(c.remembered(startedFile))) {
			// A restore needs the address, and may be what this start waits for. The next round tries again.
			_ = files.WriteJSON(ctx, c.remembered(startedFile), last)
		}
		d.Reason += c.sayMoved(s)
		probes.report(s.status(d))
		if d.Step == Wait && unheard != nil {
			d.Reason += ": " + unheard.Error()
		}
		if d.Reason != said {
			fmt.Fprintf(c.Log, "%s: %s\n", d.Step, d.Reason)
			said = d.Reason
		}
		probes.say(d.Reason)
		if c.OnHold != nil && (d.Step == Wait || d.Step == Report || d.Step == Stop) {
			c.OnHold()
		}
		switch d.Step {
		case Stop:
			return s.exit(d)
		case Report:
			if c.Now().Sub(began) > patience {
				return s.exit(d)
			}
			rest(ctx)
		case SetAside:
			if err := setAside(ctx, c.DataDirectory, s, c.Now(), c.Log); err != nil {
				return err
			}
		case StartOnData, Join:
			if err := c.start(ctx, client, s, d, last, probes); errors.Is(err, errDamaged) {
				c.logger().Error("etcd does not start", "error", err)
				broken = s.Data
				if c.OnHold != nil {
					c.OnHold()
				}
				rest(ctx)
			} else if !errors.Is(err, errOvertaken) {
				return err
			}
		default:
			if d.Code == facts.HostWaitsToBeAdded && c.Now().Sub(began) < addWindow {
				time.Sleep(addInterval)
				continue
			}
			rest(ctx)
		}
	}
	return nil
}

func rest(ctx context.Context) {
	select {
	case <-ctx.Done():
	case <-time.After(pause):
	}
}

// observe reads the facts. heard has the earlier answers of other hosts. unheard is why no member list was read; an error is one that a
// person has to see to.
func (c Config) observe(ctx context.Context, client *etcdclient.Client, heard map[string]reported) (s Situation, last started, unheard, err error) {
	var cluster Cluster
	if s.Data, err = ReadData(c.DataDirectory); err != nil {
		return s, last, nil, err
	}
	if s.Disabled, err = c.isDisabled(s.Data); err != nil {
		return s, last, nil, err
	}
	damaged := errors.Join(files.ReadJSON(c.remembered(ClusterFile), &cluster), files.ReadJSON(c.remembered(startedFile), &last))
	if cluster.ID != "" {
		if s.Cluster, err = names.ParseID(cluster.ID); err != nil {
			damaged = errors.Join(damaged, fmt.Errorf("read id of the cluster in %s: %w", c.remembered(ClusterFile), err))
		}
	}
	if damaged != nil && s.Data.Condition != Readable {
		return s, last, nil, damaged
	}
	if damaged != nil {
		// A member with good data needs none of it.
		fmt.Fprintf(c.Log, "continuing without the host's recorded state: %v\n", damaged)
	}
	mount, err := isOwnMount("/proc/self/mountinfo", c.DataDirectory)
	if err != nil {
		return s, last, nil, err
	}
	s.MountMissing = last.Mount && !mount
	last.Mount = mount
	if address := c.address(); address != "" {
		last.Address = address
	}
	if net.ParseIP(last.Address) == nil {
		return s, last, nil, fmt.Errorf("the address of this host is %q, and must be an IP address: the kubelet provides it once the Node has an InternalIP", last.Address)
	}
	s.PeerURL = URL(last.Address, PeerPort)
	cluster.Endpoints = cluster.ToAsk()
	list, unheard := client.MemberList(ctx, cluster.Endpoints)
	switch {
	case unheard == nil:
		s.List, s.ClusterDisabled = &list, isDisabledIn(c.HostFolder, list.ClusterID)
		if s.Data.Condition == Empty {
			s.Free, s.Need = c.roomToJoin(ctx, client, list)
			s.KeepsOldData = len(Archives(c.DataDirectory)) > 0
		}
		if s.Data.Condition == Readable && s.Data.Cluster != list.ClusterID {
			replaced, err := client.Replaced(ctx, cluster.Endpoints)
			if err != nil {
				return s, last, nil, err
			}
			s.Replaced = slices.Contains(replaced, s.Data.Cluster)
		}
	case s.Data.Condition == Readable && !s.Disabled:
		c.askOthers(ctx, client, heard, &s, cluster.Endpoints)
	case len(cluster.Endpoints) == 0:
		unheard = fmt.Errorf(`%s names no endpoint; it must name one, as in {"endpoints":["https://192.0.2.1:2379"]}`, c.remembered(ClusterFile))
	}
	return s, last, unheard, nil
}

func (c Config) isDisabled(data Data) (bool, error) {
	var disabled Disabled
	err := files.ReadJSON(c.remembered(DisabledFile), &disabled)
	return data.Condition == Readable && disabled.Cluster == strconv.FormatUint(data.Cluster, 16), err
}

func (c Config) address() string {
	return facts.First(c.Addresses, func(address string) bool {
		return c.Family == "" || c.Family == "IPv6" == strings.Contains(address, ":")
	})
}

func (c Config) remembered(name string) string { return filepath.Join(c.HostFolder, name) }

// URL returns https://address:port.
func URL(address string, port int) string {
	return "https://" + net.JoinHostPort(address, strconv.Itoa(port))
}

// errOvertaken: what was decided holds no more.
var errOvertaken = errors.New("etcd was restored or disabled while it was about to start")

// start remembers what the next start needs, waits for the ports, and starts etcd.
func (c Config) start(ctx context.Context, client *etcdclient.Client, s Situation, d Decision, last started, probes *probes) error {
	if err := os.MkdirAll(c.DataDirectory, 0o700); err != nil {
		return fmt.Errorf("create the data directory: %w", err)
	}
	if d.Step == Join {
		if err := clearForJoin(ctx, c.DataDirectory, c.Now(), c.Log); err != nil {
			return err
		}
		// A marker for an earlier cluster would tell the next restore that etcd cannot start here.
		if !isDisabledIn(c.HostFolder, s.List.ClusterID) {
			if err := os.RemoveAll(c.remembered(DisabledFile)); err != nil {
				return err
			}
		}
	}
	if err := files.WriteJSON(ctx, c.remembered(startedFile), last); err != nil && d.Step == Join {
		return err
	} else if err != nil {
		fmt.Fprintf(c.Log, "cannot record this start: %v\n", err)
	}
	if err := waitForPorts(ctx, c.Listen, c.Grace); err != nil || ctx.Err() != nil {
		return err
	}
	var checks Checks
	if d.Step == StartOnData {
		var err error
		if checks, err = c.inspect(ctx, client, s); err != nil || ctx.Err() != nil {
			return err
		}
		if err := c.applyAddresses(ctx, s.Data); err != nil {
			// The others may have quorum, and reach this member all the same.
			c.logger().Error("Cannot set the new peer URLs; etcd starts with those that it has", "error", err)
		}
	}
	environment := map[string]string{
		"ETCD_NAME":                        c.Name,
		"ETCD_DATA_DIR":                    c.DataDirectory,
		"ETCD_INITIAL_CLUSTER":             c.initialCluster(s),
		"ETCD_INITIAL_CLUSTER_STATE":       "existing",
		"ETCD_INITIAL_ADVERTISE_PEER_URLS": s.PeerURL,
		"ETCD_ADVERTISE_CLIENT_URLS":       URL(last.Address, ClientPort),
	}
	if threshold := c.defragThreshold(); threshold != "" && mayDefragment(s) {
		environment[thresholdName] = threshold
	}
	// A large database is opened only once: meanwhile the leader would drop entries that the learner needs (rule R12.2).
	if d.Step == Join && c.CatchUp != nil && s.Need <= newWAL+facts.LargeDatabaseBytes {
		if err := c.checkNotOvertaken(s); err != nil {
			return err
		}
		if err := c.CatchUp(ctx, environment); err != nil || ctx.Err() != nil {
			return err
		}
		// The data has just come from the leader, and the check would wait for each peer that is down.
		checks.SkipInitial = true
	}
	if err := c.checkNotOvertaken(s); err != nil {
		return err
	}
	// etcd answers on the same address.
	probes.close()
	if c.Prepare != nil {
		c.Prepare(checks)
	}
	return c.Start(environment)
}

// checkNotOvertaken comes right before etcd runs: whoever restores or disables ends etcd, and does not find one that is about to
// start.
func (c Config) checkNotOvertaken(s Situation) error {
	if disabled, err := c.isDisabled(s.Data); err != nil || disabled || files.Exists(filepath.Join(c.DataDirectory, RestoredFolder)) {
		return errors.Join(errOvertaken, err)
	}
	return nil
}

// initialCluster names the members as etcd wants them when it joins; with data it reads no more of it than this host.
func (c Config) initialCluster(s Situation) string {
	var members []string
	if s.List != nil {
		for _, m := range s.List.Members {
			// etcd wants a name for each; that of a member which has not started is not known yet.
			name := cmp.Or(m.Name, m.ID.String())
			for _, url := range m.PeerURLs {
				if url != s.PeerURL {
					members = append(members, name+"="+url)
				}
			}
		}
	}
	return strings.Join(append(members, c.Name+"="+s.PeerURL), ",")
}

// waitForPorts returns when etcd can listen. The pod that was here before may take its grace period to end; whoever
// listens longer has to be found by a person.
func waitForPorts(ctx context.Context, addresses []string, grace time.Duration) error {
	patience, cancel := context.WithTimeout(ctx, grace)
	defer cancel()
	for _, address := range addresses {
		for {
			listener, err := net.Listen("tcp", address)
			if err == nil {
				if err := listener.Close(); err != nil {
					return fmt.Errorf("release %s: %w", address, err)
				}
				break
			}
			select {
			case <-patience.Done():
				if ctx.Err() != nil {
					return nil
				}
				return fmt.Errorf("etcd cannot listen on %s; `ss -ltnp` on this host shows which process does: %w", address, err)
			case <-time.After(pause / 10):
			}
		}
	}
	return nil
}
