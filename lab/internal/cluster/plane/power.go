package plane

import (
	"context"
	"errors"
	"net"
	"slices"
	"strconv"
	"syscall"
	"time"

	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/apiserver"
	"github.com/openshift/cluster-etcd-operator/lab/internal/host/hosts"
)

const (
	// firstAPIPort and the next one are where API servers listen by turns.
	firstAPIPort = 6444
	// apiEndTime is how long one may take to end when another has taken its place.
	apiEndTime = 5 * time.Second
	// afterPowerCut is how long the API server may end by itself after a power cut: it does so while etcd does not answer.
	afterPowerCut = 3 * time.Minute
	// apiRestartDelay is between its end and its next start.
	apiRestartDelay = time.Second
)

// powered reports whether any host has power.
func (p *Plane) powered() bool {
	return slices.ContainsFunc(p.manager().List(), func(host *hosts.Host) bool {
		state, _ := host.Condition()
		return state != hosts.Off
	})
}

func apiAddress(port int) string { return net.JoinHostPort("127.0.0.1", strconv.Itoa(port)) }

// exchangeAPIServer ends the API server once another one is ready, as if they stood on different hosts. Clients find the new one
// in the same place. They keep the old one if the new one cannot serve.
func (p *Plane) exchangeAPIServer(ctx context.Context) error {
	port := firstAPIPort
	if p.apiWay.target() == apiAddress(port) {
		port++
	}
	server, ended := &child{
		name:        "kube-apiserver",
		program:     "kubernetes",
		arguments:   apiserver.Arguments(p.files, p.networks()[0].Addr(), port, p.services(), p.apiEtcd, p.apiServerFolder()),
		environment: []string{"GOGC=200"},
		ownSession:  true,
	}, make(chan error, 1)
	if p.options.OperatorPod {
		server.arguments = append(server.arguments, "--endpoint-reconciler-type=none")
	}
	starting, giveUp := context.WithCancelCause(ctx)
	defer giveUp(nil)
	if err := p.start(server, func(err error) { giveUp(err); ended <- err }); err != nil {
		return err
	}
	if err := p.waitAPI(starting, "https://"+apiAddress(port)); err != nil {
		return errors.Join(err, server.process.Signal(syscall.SIGKILL))
	}
	p.mu.Lock()
	former := p.apiServer
	p.apiServer = server
	p.mu.Unlock()
	go p.keepAPIServer(server, ended)
	p.apiWay.lead(apiAddress(port))
	if former == nil {
		return p.apiWay.heal()
	}
	if err := former.process.Signal(syscall.SIGTERM); err != nil {
		return err
	}
	select {
	case <-former.process.Done():
	case <-time.After(apiEndTime):
	}
	return former.process.Signal(syscall.SIGKILL)
}

// keepAPIServer runs the API server as if it stood on the hosts, where real clusters have it: it ends with the last of them,
// and comes back with the first. One that hung on would make kubelets wait for its answers.
func (p *Plane) keepAPIServer(server *child, ended chan error) {
	for err := range ended {
		p.mu.Lock()
		replaced, expected := p.apiServer != server, time.Since(p.powerCut) < afterPowerCut
		p.mu.Unlock()
		if replaced {
			return
		}
		if !expected {
			p.fail(err)
			return
		}
		for !p.powered() {
			p.mu.Lock()
			p.powerCut = time.Now()
			p.mu.Unlock()
			time.Sleep(apiRestartDelay)
		}
		time.Sleep(apiRestartDelay)
		err := p.useFilesOfHost()
		if err == nil {
			err = p.restartAPIServer(server, ended)
		}
		if err != nil {
			p.fail(err)
			return
		}
	}
}

// restartAPIServer returns when it is ready or has ended again. Clients are kept away until then, as a load balancer would do
// it: an API server that has not read the roles yet forbids everything.
func (p *Plane) restartAPIServer(server *child, ended chan<- error) error {
	p.apiWay.held.Store(true)
	defer p.apiWay.held.Store(false)
	running, stop := context.WithCancel(context.Background())
	defer stop()
	p.mu.Lock()
	err := p.start(server, func(err error) { stop(); ended <- err })
	p.mu.Unlock()
	if err == nil {
		err = p.waitAPI(running, "https://"+p.apiWay.target())
	}
	if errors.Is(err, context.Canceled) {
		return nil
	}
	return err
}

// cutPower ends the API server if no host has power. There may be none yet.
func (p *Plane) cutPower() error {
	if p.powered() {
		return nil
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.apiServer == nil {
		return nil
	}
	p.powerCut = time.Now()
	return p.apiServer.process.Signal(syscall.SIGKILL)
}
