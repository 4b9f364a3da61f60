package metrics

import (
	"context"
	"encoding/json"
	"maps"
	"slices"
	"time"

	operatorv1 "github.com/openshift/api/operator/v1"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

const (
	historyController = "ReplacementHistoryController"
	// The history is in a ConfigMap of openshift-etcd, because the drain of a replaced Machine may evict the operator.
	historyConfigMap = "etcd-replacements"
	historyKey       = "replacements.json"
)

// phase is how far the replacement of a Machine is. One pass may see several begin.
type phase string

const (
	// deleting: the Machine is being deleted, and hosts a member.
	deleting phase = "deleting"
	// joined: as many voters as are desired would remain without its member.
	joined phase = "joined"
	// removed: the Machine hosts no member.
	removed phase = "removed"
	// released: the Machine carries no hook of ours.
	released phase = "released"
	// gone: there is no such Machine.
	gone phase = "gone"
)

var phases = []phase{deleting, joined, removed, released, gone}

// history has the replacements that are under way, and the last one.
type history struct {
	UnderWay map[facts.MachineName]replacement `json:"underWay,omitempty"`
	Last     replacement                       `json:"last,omitzero"`
	Finished uint                              `json:"finished"`
}

type replacement struct {
	Machine facts.MachineName   `json:"machine"`
	UID     string              `json:"uid"`
	Reached map[phase]time.Time `json:"reached"`
}

// NewHistory returns the controller that writes down when each replacement reached each phase. It has no conditions: no decision
// rests on these times.
func NewHistory(o *pass.Operator, configMaps corev1client.ConfigMapInterface) pass.Controller {
	// A failed write must not hide that a Machine hosted a member: the next pass may find the member removed.
	var unwritten map[facts.MachineName]replacement
	return pass.Controller{
		Name:       historyController,
		Conditions: func(*pass.Pass, []pass.Line, []pass.Line) []operatorv1.OperatorCondition { return nil },
		Act: func(ctx context.Context, p *pass.Pass) (result pass.Result) {
			h := history{UnderWay: unwritten}
			err := o.PublishConfigMap(ctx, configMaps, historyConfigMap, historyController, func(existing map[string]string) (map[string]string, error) {
				h = readHistory(existing)
				maps.Copy(h.UnderWay, unwritten)
				h.note(facts.NewView(&p.Snapshot))
				text, err := json.Marshal(h)
				return map[string]string{historyKey: string(text)}, err
			})
			unwritten = nil
			if err != nil {
				unwritten = h.UnderWay
			}
			result.Fail(err)
			return result
		},
	}
}

// readHistory begins anew if the data make no sense.
func readHistory(data map[string]string) history {
	var h history
	if json.Unmarshal([]byte(data[historyKey]), &h) != nil {
		h = history{}
	}
	if h.UnderWay == nil {
		h.UnderWay = map[facts.MachineName]replacement{}
	}
	return h
}

// note learns from a pass. Where the pass does not know, nothing is learned.
func (h *history) note(view *facts.View) {
	if !view.MachineList.Holds() {
		return
	}
	for name, r := range h.UnderWay {
		if !slices.ContainsFunc(view.SortedMachines, func(m *facts.Machine) bool { return m.Name == name && m.UID == r.UID }) {
			r.reach(gone, view.ObservedAt)
			delete(h.UnderWay, name)
			h.Last = r
			h.Finished++
		}
	}
	for _, m := range view.SortedMachines {
		if m.Deleting {
			h.noteMachine(view, m)
		}
	}
}

func (h *history) noteMachine(view *facts.View, m *facts.Machine) {
	r, begun := h.UnderWay[m.Name]
	switch hosts, _ := view.Hosting(m); {
	case hosts.Holds():
		r.Machine, r.UID = m.Name, m.UID
		r.reach(deleting, m.DeletionTimestamp)
		if view.Desired.Known() && view.Voters-1 >= view.Desired.Replicas {
			r.reach(joined, view.ObservedAt)
		}
	case hosts.Fails() && begun:
		r.reach(removed, view.ObservedAt)
		if m.Hook == facts.HookMissing {
			r.reach(released, view.ObservedAt)
		}
	default:
		return
	}
	h.UnderWay[m.Name] = r
}

func (r *replacement) reach(p phase, at time.Time) {
	if r.Reached == nil {
		r.Reached = map[phase]time.Time{}
	}
	if r.Reached[p].IsZero() {
		r.Reached[p] = at.UTC()
	}
}

func (h *history) collect(gauge gauge) {
	for name, r := range h.UnderWay {
		for _, p := range phases {
			if at, reached := r.Reached[p]; reached {
				gauge(phaseTime, seconds(at), string(name), string(p))
			}
		}
	}
	if h.Finished == 0 {
		return
	}
	gauge(lastReplacement, seconds(h.Last.Reached[gone]))
	before := h.Last.Reached[deleting]
	for _, p := range phases[1:] {
		// A dead member is removed before anybody joins.
		if at, reached := h.Last.Reached[p]; reached {
			gauge(lastPhase, at.Sub(before).Seconds(), string(p))
			before = at
		}
	}
}

func seconds(t time.Time) float64 { return float64(t.UnixNano()) / float64(time.Second) }
