package backup

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"strings"
	"sync"
	"time"

	operatorv1 "github.com/openshift/api/operator/v1"
	"k8s.io/klog/v2"

	decide "github.com/openshift/cluster-etcd-operator/pkg/decide/backup"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/backup"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

const (
	// Name is the controller's name.
	Name = "BackupController"

	// Types of conditions. The first is that of the whole operator as well.
	degraded     = "EtcdBackupsDegraded"
	current      = "EtcdBackupsCurrent"
	fillsUp      = "EtcdDatabaseFillsUp"
	historyShort = "EtcdBackupHistoryShort"

	// pace is the least time between two questions to a host, which checks its backups once a minute.
	pace = time.Minute
)

// Ask returns what the host with an address reports about its backups.
type Ask func(ctx context.Context, address string) (backup.Status, error)

// AskHosts asks with the operator's certificate.
func AskHosts(files etcdclient.TLSFiles) Ask {
	return func(ctx context.Context, address string) (status backup.Status, err error) {
		config, err := files.Load()
		if err != nil {
			return status, err
		}
		return backup.StatusRoute.Ask(ctx, address, config)
	}
}

type controller struct {
	*pass.Operator
	ask   Ask
	asked time.Time
	// reported is what each node last reported.
	reported map[facts.NodeName]backup.Status
	// current is the condition that names the last good backup of each node.
	current operatorv1.OperatorCondition
	// space is what the host with the newest backup says of the database, if that fills up.
	space []pass.Line
	// history has a line for each node with room for too few backups.
	history []pass.Line
	// offsite and journal are the conditions about off-site copies and about the journal.
	offsite, journal operatorv1.OperatorCondition
}

// New returns the controller.
func New(o *pass.Operator, ask Ask) pass.Controller {
	c := &controller{Operator: o, ask: ask, reported: map[facts.NodeName]backup.Status{}}
	c.current = operatorv1.OperatorCondition{Type: current, Status: operatorv1.ConditionUnknown, Reason: "NotRead"}
	c.offsite = operatorv1.OperatorCondition{Type: offsiteCurrent, Status: operatorv1.ConditionUnknown, Reason: "NotRead"}
	c.journal = operatorv1.OperatorCondition{Type: journalCurrent, Status: operatorv1.ConditionUnknown, Reason: "NotRead"}
	return pass.Controller{Name: Name, Act: c.act, Conditions: func(_ *pass.Pass, due, _ []pass.Line) []operatorv1.OperatorCondition {
		return []operatorv1.OperatorCondition{
			pass.Condition(degraded, due), c.current, pass.Condition(fillsUp, c.space), pass.Condition(historyShort, c.history), c.offsite, c.journal,
		}
	}}
}

func (c *controller) act(ctx context.Context, p *pass.Pass) (r pass.Result) {
	if r.Unread = !p.Snapshot.MemberList.Holds(); r.Unread {
		return r
	}
	hosts := map[facts.NodeName]string{}
	var nodes []facts.NodeName
	for _, m := range facts.NewView(&p.Snapshot).SortedMembers {
		if m.Started && !m.Learner && m.NodePresent() && len(m.PeerAddresses) > 0 {
			hosts[m.NodeName] = m.PeerAddresses[0].String()
			nodes = append(nodes, m.NodeName)
		}
	}
	if now := c.Clock.Now(); now.Sub(c.asked) >= pace {
		c.asked = now
		c.askAll(ctx, hosts)
	}
	var lines, unread []string
	var last time.Time
	c.history, c.offsite, c.journal = nil, c.offsiteCondition(nodes, p.Snapshot.ClusterID), c.journalCondition(nodes)
	for _, node := range nodes {
		status, known := c.reported[node]
		if !known {
			unread = append(unread, string(node)+": has not reported yet")
			continue
		}
		made, proved := "none", cmp.Or(status.Trial.Proved, "none")
		var newest time.Time
		if status.Newest != nil {
			made, newest = status.Newest.Name, status.Newest.Time
			if len(status.Newest.MissingKeys) > 0 {
				made += " (lacks encryption keys)"
			}
		}
		if newest.After(last) {
			last, c.space = newest, nil
			if reported := status.Space; reported.Reason != "" {
				c.space = []pass.Line{{Reason: string(reported.Reason), Text: reported.Message + " (to unblock: " + reported.Remedy + ")"}}
			}
		}
		lines = append(lines, fmt.Sprintf("%s: last good backup %s, last test restore %s", node, made, proved))
		if short := shortHistory(&status); short.Reason != "" {
			c.history = append(c.history, lineOf(string(node), short))
		}
		r.Findings = append(r.Findings, findings(string(node), &status)...)
		// A new host has missed nothing while its first backup waits for the replacement.
		if late := decide.Late(c.Clock.Now(), string(node), newest); late.Reason != "" && status.Reason != reason.BackupWaitsForMembers {
			r.Findings = append(r.Findings, pass.Say(late)...)
		}
	}
	lines = append(lines, unread...)
	// EtcdBackupsDegraded names a cause only after hours.
	for _, finding := range r.Findings {
		lines = append(lines, finding.Text)
	}
	c.current.Message = strings.Join(lines, "\n")
	switch {
	case len(r.Findings) > 0:
		c.current.Status, c.current.Reason = operatorv1.ConditionFalse, r.Findings[0].Reason
	case len(unread) == 0:
		c.current.Status, c.current.Reason = operatorv1.ConditionTrue, "AsExpected"
	default:
		c.current.Status, c.current.Reason = operatorv1.ConditionUnknown, "NotRead"
	}
	return r
}

// askAll asks all hosts at the same time. If a host does not answer, its last report counts until it is too old.
func (c *controller) askAll(ctx context.Context, hosts map[facts.NodeName]string) {
	maps.DeleteFunc(c.reported, func(node facts.NodeName, _ backup.Status) bool { return hosts[node] == "" })
	var mu sync.Mutex
	var asking sync.WaitGroup
	for node, address := range hosts {
		asking.Go(func() {
			status, err := c.ask(ctx, address)
			if err != nil {
				klog.FromContext(ctx).V(2).Info("a host does not report its backups", "node", node, "reason", err.Error())
				return
			}
			mu.Lock()
			defer mu.Unlock()
			before := c.reported[node]
			status.Outcome = steady(before.Outcome, status.Outcome)
			status.Trial.Outcome = steady(before.Trial.Outcome, status.Trial.Outcome)
			status.Journal.Outcome = steady(before.Journal.Outcome, status.Journal.Outcome)
			status.Journal.Upload = steady(before.Journal.Upload, status.Journal.Upload)
			c.reported[node] = status
		})
	}
	asking.Wait()
}

// findings are what a host waits for, in its own words.
func findings(node string, status *backup.Status) (lines []pass.Line) {
	for _, reported := range []backup.Outcome{status.Outcome, status.Trial.Outcome} {
		// Skip Reasons that never turn Degraded: they pass by themselves, or are reported elsewhere.
		if entry, _ := reason.Lookup(reported.Reason); entry.DegradedAfter > 0 {
			lines = append(lines, lineOf(node, reported))
		}
	}
	return lines
}

func lineOf(node string, reported backup.Outcome) pass.Line {
	return pass.Line{
		Reason: string(reported.Reason), Text: fmt.Sprintf("node %s: %s (to unblock: %s)", node, reported.Message, reported.Remedy),
		About: reason.Finding{Reason: reported.Reason, Subject: node},
	}
}

// shortHistory returns why a host keeps too few backups. Older hosts report only the worst case, and in another field.
func shortHistory(status *backup.Status) backup.Outcome {
	if status.Reason == reason.BackupExceedsShare {
		return status.Outcome
	}
	return status.History
}

// steady keeps the first message of a wait for disk space or memory, or of a failure of the journal. Its details change with
// every report, and that is not worth a write to an etcd that may be in trouble.
func steady(before, now backup.Outcome) backup.Outcome {
	if now.Reason.Is(reason.VolatileText) && before.Reason == now.Reason {
		return before
	}
	return now
}
