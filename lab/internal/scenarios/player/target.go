package player

import (
	"context"
	"syscall"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"k8s.io/client-go/rest"

	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/control"
	"github.com/openshift/cluster-etcd-operator/lab/internal/scenarios/scenario"
	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/facts"
	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/history"
)

// Target is what a scenario is played on: the lab, or the simulation.
type Target struct {
	API *rest.Config
	// Addresses are those of the first members.
	Addresses []string
	// Member returns a shared client of one member. Connect returns one that the caller closes.
	Member, Connect func(address string) (*clientv3.Client, error)
	// Ask does an act of package faults to a host or to the operator.
	Ask        func(control.Request) error
	CreateHost func(name, role, zone string) error
	// Processes returns those of etcd.
	Processes func() []facts.Process
	// FindOperator returns the process ID of an operator, other than that one.
	FindOperator func(other int) (int, error)
	Signal       func(pid int, signal syscall.Signal) error
	// Usage fails if the process has exited.
	Usage      func(pid int) (history.Usage, error)
	Monitoring func(ctx context.Context, since time.Time) history.Monitoring
	// Intercept is nil in the lab. caught is closed by the first request that is held back.
	Intercept func(*scenario.Intercept) (caught <-chan struct{}, deliver func(lose bool))
}
