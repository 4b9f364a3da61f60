package main

import (
	"crypto/tls"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/host/ports"
	"github.com/openshift/cluster-etcd-operator/test/integration/process"
)

// plain is etcd with its own defaults and with TLS, looked after with etcdctl.
type plain struct {
	bin, directory string
	members        []*member
	spare          *member
}

type member struct {
	name, client, peer string
	*process.Process
}

func measurePlain(bin string, megabytes int) figures {
	p := &plain{bin: filepath.Join(bin, "lab"), directory: must(os.MkdirTemp("", "etcd-performance-"))}
	defer os.RemoveAll(p.directory)
	addresses, release, err := ports.Reserve(8)
	check(err)
	defer release()
	for i := range 4 {
		p.members = append(p.members, &member{name: fmt.Sprint("plain-", i), client: "https://" + addresses[i], peer: "https://" + addresses[4+i]})
	}
	p.members, p.spare = p.members[:3], p.members[3]
	for _, m := range p.members {
		p.start(m, "new")
	}
	defer func() {
		for _, m := range p.members {
			m.Kill()
		}
	}()
	awaitRest := func() {
		for _, m := range p.members {
			p.etcdctl(m, "endpoint", "health")
		}
		// etcd refuses a change of members until they have been connected for that long.
		time.Sleep(5 * time.Second)
	}
	awaitRest()
	// The members have made their own certificates.
	return measure(p, p.members[0].client, &tls.Config{InsecureSkipVerify: true}, megabytes, awaitRest)
}

func (p *plain) start(m *member, state string) {
	var peers []string
	for _, peer := range p.members {
		peers = append(peers, peer.name+"="+peer.peer)
	}
	data := filepath.Join(p.directory, m.name)
	// As in the lab, a member runs on one core at a time.
	m.Process = must(process.Start(m.name, data+".log", "env", "GOMAXPROCS=1", filepath.Join(p.bin, "etcd"),
		"--name="+m.name, "--data-dir="+data, "--auto-tls", "--peer-auto-tls", fmt.Sprint("--quota-backend-bytes=", 8<<30),
		"--listen-client-urls="+m.client, "--advertise-client-urls="+m.client,
		"--listen-peer-urls="+m.peer, "--initial-advertise-peer-urls="+m.peer,
		"--initial-cluster="+strings.Join(peers, ","), "--initial-cluster-state="+state))
}

// etcdctl repeats a command until it succeeds.
func (p *plain) etcdctl(m *member, arguments ...string) (output string) {
	retry(250*time.Millisecond, func() (err error) {
		output, err = run(filepath.Join(p.bin, "etcdctl"), append(arguments, "--endpoints="+m.client, "--insecure-skip-tls-verify")...)
		return err
	})
	return output
}

// replace promotes the learner once it serves, as the operator does. With OpenShift's etcd, that can take its request
// timeout of 27 s.
func (p *plain) replace(old string) time.Duration {
	i := slices.IndexFunc(p.members, func(m *member) bool { return m.name == old })
	through, began := p.members[(i+1)%3], time.Now()
	idOf := func(m *member) string {
		return regexp.MustCompile(`(?m)^(\w+), .*` + m.peer + `,`).FindStringSubmatch(p.etcdctl(through, "member", "list"))[1]
	}
	p.etcdctl(through, "member", "add", p.spare.name, "--learner", "--peer-urls="+p.spare.peer)
	p.members = append(p.members, p.spare)
	p.start(p.spare, "existing")
	p.etcdctl(p.spare, "endpoint", "status")
	p.etcdctl(through, "member", "promote", idOf(p.spare))
	p.etcdctl(through, "member", "remove", idOf(p.members[i]))
	took := time.Since(began)
	p.members[i].Kill()
	p.members = slices.Delete(p.members, i, i+1)
	return took
}

func (p *plain) backUp() {
	p.etcdctl(p.spare, "snapshot", "save", filepath.Join(p.directory, "backup"))
}

func (p *plain) restartAll() {
	for _, m := range p.members {
		check(syscall.Kill(m.PID(), syscall.SIGTERM))
		for m.Runs() {
			time.Sleep(10 * time.Millisecond)
		}
		p.start(m, "existing")
		p.etcdctl(m, "endpoint", "health")
		time.Sleep(5 * time.Second)
	}
}
