// Package pass has what all controllers share. A pass is one round of the operator's work: what was observed, and what was
// decided from it.
//
//   - loop.go: the Loop makes passes, at once when a fact changed, soon while anything is under way, else now and then. It can
//     record each as one line of JSON (record.go). inflight.go says what is under way.
//   - controller.go: a Controller is one function of a pass. The rest is written once: it runs after each pass, never while the
//     operator is not managed, and its result becomes conditions (condition.go), which are written together (status.go).
//   - operator.go: Confirm decides again on live facts. Each writer calls it right before it writes (rule R10.2).
//   - calls.go: the calls that change who votes or stop a voter, and their record (rule R10.6).
//   - configmap.go and events.go: writes of ConfigMaps and of events on Machines. turns.go is deprecated.
//
// All controllers take members, Nodes and Machines from the same pass, so that they speak about the same moment. The package
// judges nothing: pkg/decide does. Controllers and the starter import it.
package pass
