package plane

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"golang.org/x/sys/unix"

	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/control"
	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/members"
	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/today"
	"github.com/openshift/cluster-etcd-operator/lab/internal/host/faults"
	"github.com/openshift/cluster-etcd-operator/lab/internal/host/hosts"
	"github.com/openshift/cluster-etcd-operator/lab/internal/host/network"
	"github.com/openshift/cluster-etcd-operator/lab/internal/host/process"
)

const watchInterval = time.Second

var errNoHosts = errors.New("the lab has no hosts yet")

// Answer serves the requests of package control.
func (p *Plane) Answer(ctx context.Context, request control.Request, files []*os.File, reply func(control.Reply) error) error {
	defer func() {
		for _, file := range files {
			file.Close()
		}
	}()
	if request.IsCloud() {
		if p.manager() == nil {
			return errNoHosts
		}
		return control.AnswerCloud(p, request, reply)
	}
	switch request.Operation {
	case control.Status:
		return p.sendStatus(ctx, reply)
	case control.Watch:
		return p.watch(ctx, reply)
	case control.Exec:
		return p.exec(ctx, request, files, reply)
	case control.Host:
		if err := p.harm(request); err != nil {
			return err
		}
		return reply(control.Reply{})
	case control.Operator:
		if err := p.harmOperator(ctx, request.Action); err != nil {
			return err
		}
		return reply(control.Reply{})
	default:
		return fmt.Errorf("unknown operation %q", request.Operation)
	}
}

func (p *Plane) sendStatus(ctx context.Context, reply func(control.Reply) error) error {
	data, err := json.Marshal(p.Status(ctx))
	if err != nil {
		return fmt.Errorf("encode status: %w", err)
	}
	return reply(control.Reply{Status: data})
}

func (p *Plane) watch(ctx context.Context, reply func(control.Reply) error) error {
	ticker := time.NewTicker(watchInterval)
	defer ticker.Stop()
	for {
		if err := p.sendStatus(ctx, reply); err != nil {
			return err
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-ticker.C:
		}
	}
}

// exec runs a command in the lab's namespaces. It ends with its client.
func (p *Plane) exec(ctx context.Context, request control.Request, files []*os.File, reply func(control.Reply) error) error {
	if len(files) != 3 || len(request.Arguments) == 0 {
		return errors.New("exec needs a command and three files")
	}
	bin := filepath.Join(p.options.Work, "bin")
	environment := append(os.Environ(), request.Environment...)
	environment = append(environment, p.environment(bin, lastValue(environment, "PATH"))...)
	program, err := find(request.Arguments[0], environment)
	if err != nil {
		return err
	}
	command := exec.Command(program, request.Arguments[1:]...)
	command.Args[0] = request.Arguments[0]
	command.Env = environment
	command.Dir = p.options.Work
	command.Stdin, command.Stdout, command.Stderr = files[0], files[1], files[2]
	command.SysProcAttr = &syscall.SysProcAttr{Setsid: true, Setctty: request.Terminal}
	started, err := p.options.Reaper.Start(command)
	if err != nil {
		return err
	}
	// Kept open, a copy of the terminal would keep its reader from seeing the end.
	for _, file := range files {
		file.Close()
	}
	defer context.AfterFunc(ctx, func() { _ = started.SignalGroup(unix.SIGKILL) })()
	return reply(control.Reply{ExitCode: started.ExitCode()})
}

// environment points kubectl, oc and etcdctl to the lab, and temporary files as well.
func (p *Plane) environment(bin, path string) []string {
	var endpoints []string
	if p.manager() != nil {
		// Not those of all hosts: one whose etcd waits does not answer.
		for _, address := range p.gateway.Ready() {
			endpoints = append(endpoints, members.ClientURL(address))
		}
	}
	return []string{
		"PATH=" + bin + ":" + path,
		"KUBECONFIG=" + p.kubeconfig(),
		"TMPDIR=" + p.temporary(),
		// All labs have the same address, and not all serve the same APIs.
		"KUBECACHEDIR=" + filepath.Join(p.temporary(), "kubectl"),
		"ETCDCTL_ENDPOINTS=" + strings.Join(endpoints, ","),
		"ETCDCTL_CACERT=" + p.files.EtcdAuthority(),
		"ETCDCTL_CERT=" + p.files.EtcdClient() + ".crt",
		"ETCDCTL_KEY=" + p.files.EtcdClient() + ".key",
	}
}

func lastValue(environment []string, name string) string {
	for _, entry := range slices.Backward(environment) {
		if value, found := strings.CutPrefix(entry, name+"="); found {
			return value
		}
	}
	return ""
}

// find searches a program, and says how to get one that is missing.
func find(program string, environment []string) (string, error) {
	if found := process.Find(program, environment); found != "" {
		return found, nil
	}
	if program == operatorProgram {
		return "", fmt.Errorf("%s: not built: run `make build`", program)
	}
	return "", fmt.Errorf("%s: not found in the lab or on this machine", program)
}

// operatorProgram is the operator's name, in the lab and where it is built.
const operatorProgram = "cluster-etcd-operator"

// linkPrograms makes the folder with the names under which people know them.
func (p *Plane) linkPrograms() error {
	bin := filepath.Join(p.options.Work, "bin")
	if err := os.MkdirAll(bin, 0o755); err != nil {
		return fmt.Errorf("make folder of programs: %w", err)
	}
	self, err := os.Executable()
	if err != nil {
		return fmt.Errorf("find this program: %w", err)
	}
	programs := p.options.Programs
	for name, program := range map[string]string{
		"kubectl": filepath.Join(programs, "kubernetes"), today.Program: self, memberProgram: p.memberPath(),
		"etcdctl": filepath.Join(p.etcdPrograms(), "etcdctl"), "etcdutl": filepath.Join(p.etcdPrograms(), "etcdutl"),
		"oc-etcd": filepath.Join(cmp.Or(p.options.Broken, filepath.Dir(programs)), "oc-etcd"),
		// The one that runs, or the one that would: whoever does the operator's part by hand may want it explained.
		operatorProgram: cmp.Or(p.options.Operator, filepath.Join(programs, "..", operatorProgram)),
	} {
		if err := os.Symlink(program, filepath.Join(bin, name)); err != nil {
			return fmt.Errorf("link %s: %w", name, err)
		}
	}
	return installScripts(bin)
}

// target is a host that faults are done to. The embedded one is nil as long as it does
// not exist.
type target struct {
	*hosts.Host
	plane *Plane
	name  string
	// peer is the other end of a link.
	peer string
	// stop and every are the cycle of Slow.
	stop, every time.Duration
}

func (t target) Start() error {
	t.plane.holdBoot(t.name, false)
	return t.Host.Start()
}

func (t target) Destroy() error { return t.plane.manager().Delete(t.name) }

func (t target) Slow(program string) error { return t.Host.Slow(program, t.stop, t.every) }

// NewAddress also leads the API server to the new address: a real one reaches its host's member on localhost.
func (t target) NewAddress() error {
	old := t.Address.String()
	if err := t.plane.manager().NewAddress(t.Host); err != nil {
		return err
	}
	t.plane.gateway.Move(old, t.Address.String())
	return nil
}

func (t target) AddAddress() error { return t.plane.manager().AddAddress(t.Host) }

func (t target) DamageLink(damage network.Damage, bothWays bool) error {
	if err := t.plane.manager().DamageLink(t.name, t.peer, damage); err != nil || !bothWays {
		return err
	}
	return t.plane.manager().DamageLink(t.peer, t.name, damage)
}

func (t target) HealLink() error { return t.plane.manager().HealLink(t.name, t.peer) }

func (t target) SlowDisk(delay time.Duration) error {
	if !t.plane.options.Fsync {
		return errors.New("etcd does not sync in this lab: start it with --fsync, or put `fsync: true` into the scenario")
	}
	return t.Host.SlowDisk(delay)
}

func (t target) HoldBoot() error {
	t.plane.holdBoot(t.name, true)
	return nil
}

// harm does an act of package faults, or undoes one.
func (p *Plane) harm(request control.Request) error {
	name, action := request.Name, request.Action
	manager := p.manager()
	if manager == nil {
		return errNoHosts
	}
	act, found := faults.ActNamed(action)
	if !found {
		return fmt.Errorf("unknown action %q", action)
	}
	if err := act.CheckPeer(name, request.Peer); err != nil {
		return err
	}
	host, err := manager.Host(name)
	if err != nil && !act.Early {
		return err
	}
	stop, every := cmp.Or(request.Stop, faults.SlowStop), cmp.Or(request.Every, faults.SlowEvery)
	if err := act.Do(target{host, p, name, request.Peer, stop, every}); err != nil {
		return err
	}
	return p.cutPower()
}
