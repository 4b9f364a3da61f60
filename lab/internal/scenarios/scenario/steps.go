package scenario

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/openshift/cluster-etcd-operator/lab/internal/host/faults"
)

// problem says what a step lacks, or is empty.
func (s *Step) problem() string {
	switch action := s.Action.(type) {
	case *Create:
		return oneOf(map[string]bool{"machine": action.Machine != "", "host": action.Host != "", "object": len(action.Object) > 0})
	case *Delete:
		if problem := oneOf(map[string]bool{"machine": action.Machine != "", "object": action.Object != Reference{}}); problem != "" || action.Machine != "" {
			return problem
		}
		return action.Object.problem()
	case *ForceDelete:
		return needs("machine", action.Machine)
	case *Host:
		return first(needs("host", action.Host), action.resolve(s))
	case *Node:
		return needs("node", action.Node)
	case *Drain:
		if action.Background && action.Expect != "" {
			return "nothing can be expected of a drain in the background"
		}
		return first(needs("node", action.Node), expectation(action.Expect))
	case *Evict:
		return first(oneOf(map[string]bool{"guard": action.Guard != "", "pod": action.Pod != ""}), expectation(action.Expect))
	case *Reboot:
		return needs("node", action.Node)
	case *Strip:
		return needs("machine", action.Machine)
	case *Fight:
		return needs("machine", action.Machine)
	case *Edit:
		return first(
			oneOf(map[string]bool{"install-config": action.InstallConfig != nil, "merge": action.Merge != nil, "json": action.JSON != nil, "apply": action.Apply != nil}),
			action.objectProblem(), expectation(action.Expect))
	case *Operator:
		if harm, _ := faults.NamedOnOperator(action.Do); harm == nil {
			problem := "do must name one of these faults, or undo it:"
			for _, f := range faults.OnOperator {
				problem += fmt.Sprintf("\n  %-16s %s", strings.TrimSuffix(f.Name+", "+f.Undo, ", "), f.Help)
			}
			return problem
		}
	case *Wait:
		for _, reference := range action.Objects {
			if problem := reference.problem(); problem != "" {
				return problem
			}
		}
		return given("until", action.Until)
	case *Hold:
		if action.For == 0 {
			return "for is missing"
		}
		return given("that", action.That)
	case *Expect:
		return first(oneOf(map[string]bool{
			"that": action.That.Given(), "event": action.Event != WantEvent{}, "condition": action.Condition != WantCondition{},
			"pass": action.Pass != "",
		}), action.conditionProblem())
	case *Release:
		return needs("name", action.Name)
	case *Sleep:
		if (action.For > 0) == (action.To > 0) || action.To < action.From {
			return "give for, or from and to"
		}
	case *Member:
		return needs("member", action.Member)
	case *Fragment:
		if action.Megabytes < 1 || action.Megabytes > 1000 {
			return "megabytes must be between 1 and 1000"
		}
	case *Intercept:
		if _, err := regexp.Compile(action.Request); err != nil {
			return err.Error()
		}
		return needs("request", action.Request)
	case *Run:
		if len(action.Command) == 0 {
			return "command is missing"
		}
	}
	return ""
}

func (e *Edit) objectProblem() string {
	if e.InstallConfig != nil {
		if e.Object != (Reference{}) {
			return "install-config needs no object"
		}
		return ""
	}
	return e.Object.problem()
}

func (e *Expect) conditionProblem() string {
	if e.Condition == (WantCondition{}) {
		return ""
	}
	if e.Condition.On != "" && e.Condition.On != "etcd" && e.Condition.On != "clusteroperator" {
		return "condition: on must be etcd or clusteroperator"
	}
	return needs("type", e.Condition.Type)
}

func (r Reference) problem() string {
	return first(needs("apiVersion", r.APIVersion), needs("kind", r.Kind), needs("name", r.Name))
}

func expectation(value string) string {
	if value != "" && value != Done && value != Refused {
		return "expect must be done or refused"
	}
	return ""
}

func needs(field, value string) string {
	if value == "" {
		return field + " is missing"
	}
	return ""
}

func given(field string, e Expression) string {
	if !e.Given() {
		return field + " is missing"
	}
	return ""
}

func first(problems ...string) string {
	for _, problem := range problems {
		if problem != "" {
			return problem
		}
	}
	return ""
}

func oneOf(set map[string]bool) string {
	var names []string
	count := 0
	for name, isSet := range set {
		names = append(names, name)
		if isSet {
			count++
		}
	}
	if count == 1 {
		return ""
	}
	slices.Sort(names)
	return "give exactly one of " + strings.Join(names, ", ")
}

// String says in a line what the step does.
func (s Step) String() string {
	switch action := s.Action.(type) {
	case *Create:
		if action.Machine != "" {
			return "create machine " + action.Machine
		}
		if action.Host != "" {
			return "create host " + action.Host
		}
		return fmt.Sprintf("create %v", action.Object["kind"])
	case *Delete:
		if action.Machine != "" {
			return "delete machine " + action.Machine
		}
		return "delete " + action.Object.Kind + " " + action.Object.Name
	case *ForceDelete:
		return "force-delete machine " + action.Machine
	case *Host:
		if action.IfDrained {
			return "if " + action.Host + " is drained: " + s.Kind
		}
		return strings.TrimSpace(s.Kind + " " + action.Host + " " + action.Peer)
	case *Node:
		return s.Kind + " " + action.Node
	case *Drain:
		if action.Background {
			return "drain " + action.Node + " meanwhile"
		}
		return expected("drain "+action.Node, action.Expect)
	case *Evict:
		if action.Guard != "" {
			return expected("evict the guard of "+action.Guard, action.Expect)
		}
		return expected("evict pod "+action.Pod, action.Expect)
	case *Reboot:
		return "reboot " + action.Node
	case *Strip:
		return "strip the hook of " + action.Machine
	case *Fight:
		return "fight over the hook of " + action.Machine
	case *Edit:
		if action.InstallConfig != nil {
			return expected("edit install-config", action.Expect)
		}
		if strings.Contains(fmt.Sprint(action.Merge["metadata"]), "etcd.openshift.io/hold:") && len(action.Merge) == 1 {
			// The verdict expects no new revision from that.
			return expected("edit the hold of "+action.Object.Name, action.Expect)
		}
		return expected("edit "+action.Object.Kind+" "+action.Object.Name, action.Expect)
	case *Operator:
		return action.Do + " the operator"
	case *Wait:
		return "wait until " + action.Until.Text
	case *Hold:
		return fmt.Sprintf("for %s: %s", time.Duration(action.For), action.That.Text)
	case *Expect:
		switch {
		case action.That.Given():
			return "expect " + action.That.Text
		case action.Condition != WantCondition{}:
			return "expect condition " + action.Condition.Type
		case action.Pass != "":
			return "expect a pass with " + action.Pass
		}
		return "expect event " + action.Event.Reason
	case *Assert:
		return "from here on: " + action.Name
	case *Release:
		return "no longer: " + action.Name
	case *Sleep:
		return "let time pass"
	case *Member:
		return s.Kind + " " + action.Member
	case *Intercept:
		return "intercept " + action.Request
	case *Run:
		return "run " + strings.Join(action.Command, " ")
	}
	return s.Kind
}

func expected(what, expect string) string {
	if expect == Refused {
		return what + ", to be refused"
	}
	return what
}
