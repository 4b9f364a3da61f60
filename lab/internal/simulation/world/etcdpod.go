package world

import (
	"cmp"
	"context"
	"strconv"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/members"
	"github.com/openshift/cluster-etcd-operator/lab/internal/simulation/api"
	"github.com/openshift/cluster-etcd-operator/lab/internal/simulation/etcd"
	labfacts "github.com/openshift/cluster-etcd-operator/lab/internal/verdict/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/leave"
	"github.com/openshift/cluster-etcd-operator/pkg/host/serve/servetest"
	"github.com/openshift/cluster-etcd-operator/pkg/host/start"
)

// etcdPod is the static pod that runs on a host.
type etcdPod struct {
	*revision
	container
	etcd     *etcd.Server
	stopping bool
	// waits is why etcd does not run yet, and exitMessage why its container last gave up.
	waits       facts.HostStatus
	exitMessage string
	// health is the container that measures.
	health *process
	member *servetest.Member
	links  *servetest.Links
}

func (h *host) startEtcdPod() {
	h.pod = &etcdPod{revision: h.manifest, health: h.newProcess()}
	h.pod.startAt = time.Now().Add(about(time.Second))
	h.startMeasuring(h.pod)
}

// syncEtcdPod is the part of the kubelet that needs no API server.
func (h *host) syncEtcdPod() {
	switch pod := h.pod; {
	case pod == nil && h.manifest != nil:
		h.startEtcdPod()
	case pod == nil || pod.stopping:
	case pod.revision != h.manifest:
		pod.stopping = true
		go h.stopEtcdPod(pod.health.ctx, pod, h.manifest != nil)
	case pod.etcd != nil && pod.etcd.Exited():
		pod.etcd = nil
		pod.process.kill()
	case pod.isDue():
		pod.process = h.newProcess()
		go h.startEtcd(pod.process.ctx, pod, pod.process)
	}
}

// stopEtcdPod stands in for leave.Run, which reads files. The hand-over is the real one.
func (h *host) stopEtcdPod(ctx context.Context, pod *etcdPod, replaced bool) {
	served, client := time.After(5*time.Second), etcdclient.New(etcdclient.Config{Dial: h.Dialer(pod.health)})
	defer client.Close()
	ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	// The kubelet stops the pod whatever comes of its hook.
	_, _ = leave.Peers{Links: pod.health.askLinks}.HandOver(ctx, client, members.ClientURL(h.address))
	if replaced {
		<-served
	}
	h.Do(func() {
		pod.etcd.Stop()
		pod.process.kill()
		if pod.health.kill(); h.pod == pod {
			h.pod, h.busyUntil = nil, time.Now().Add(about(2*time.Second))
		}
	})
}

// startEtcd stands in for start.Run, which needs files, ports and exec. The decision is the real one.
func (h *host) startEtcd(ctx context.Context, pod *etcdPod, p *process) {
	client := etcdclient.New(etcdclient.Config{Dial: h.Dialer(p)})
	defer client.Close()
	for began, done := time.Now(), false; !done && sleep(ctx, time.Second) == nil; {
		s := start.Situation{PeerURL: members.PeerURL(h.address), Cluster: etcd.ClusterID}
		list, err := client.MemberList(ctx, read(h.world, func() []string { return h.cluster.Endpoints }))
		if err == nil {
			s.List = &list
		}
		own := facts.First(list.Members, func(m etcdclient.Member) bool { return m.PeerURLs[0] == s.PeerURL })
		h.Do(func() {
			if h.data != nil {
				s.Data = start.Data{Condition: start.Readable, Cluster: etcd.ClusterID, Member: h.data.ID}
			}
			d := start.Decide(s)
			switch pod.waits = facts.NewHostStatus(d.Code, d.Reason); {
			case p.exited || h.paused:
			case d.Step == start.SetAside:
				h.data = nil
			case d.Step == start.Join, d.Step == start.StartOnData:
				h.data = cmp.Or(h.data, etcd.NewData(own.ID))
				pod.etcd, done = h.Start(h.name, h.address, h.data), true
			case d.Step == start.Report:
				if pod.waits.Member = own.ID.String(); time.Since(began) > 20*time.Second {
					pod.exitMessage = pod.waits.TerminationMessage()
					p.kill()
				}
			}
		})
	}
}

func (h *host) syncMirrorPod() {
	pod, mirror := h.pod, api.Get[corev1.Pod](h.store, etcdNamespace, "etcd-"+h.name)
	runs := cmp.Or(cmp.Or(pod, &etcdPod{}).revision, h.manifest, &revision{})
	if mirror != nil && (mirror.DeletionTimestamp != nil || mirror.Labels["revision"] != strconv.Itoa(runs.number)) {
		h.store.Delete(mirror, true)
		mirror = nil
	}
	if pod == nil {
		return
	}
	if mirror == nil {
		mirror = pod.spec.DeepCopy()
		mirror.Name, mirror.Spec.NodeName, mirror.Annotations[corev1.MirrorPodAnnotationKey] = "etcd-"+h.name, h.name, "true"
		mirror.OwnerReferences = []metav1.OwnerReference{{APIVersion: "v1", Kind: "Node", Name: h.name}}
	}
	spec := facts.Find(pod.spec.Spec.Containers, func(c corev1.Container) bool { return c.Name == "etcd" })
	c := corev1.ContainerStatus{Name: spec.Name, Image: spec.Image, Ready: pod.ready(spec.ReadinessProbe, pod.etcd.Serves()), RestartCount: pod.restarts}
	switch {
	case pod.process != nil:
		c.State.Running = &corev1.ContainerStateRunning{}
	case pod.restarts == 0:
		c.State.Waiting = &corev1.ContainerStateWaiting{Reason: "ContainerCreating"}
	default:
		c.State.Waiting = &corev1.ContainerStateWaiting{Reason: "CrashLoopBackOff"}
	}
	if pod.restarts > 0 {
		c.LastTerminationState.Terminated = &corev1.ContainerStateTerminated{ExitCode: 1, Message: pod.exitMessage}
	}
	h.setStatus(mirror, corev1.PodRunning, c.Ready, c)
}

func (w *world) etcdProcesses() (all []labfacts.Process) {
	for _, h := range w.hosts {
		if w.At(h.address) != nil {
			all = append(all, labfacts.Process{Member: h.name, PID: h.pod.process.pid, Began: uint64(h.pod.process.pid)})
		}
	}
	return all
}
