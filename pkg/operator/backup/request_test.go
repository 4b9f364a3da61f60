package backup

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	operatorv1 "github.com/openshift/api/operator/v1"
	operatorv1alpha1 "github.com/openshift/api/operator/v1alpha1"
	applyoperatorv1alpha1 "github.com/openshift/client-go/operator/applyconfigurations/operator/v1alpha1"
	operatorclient "github.com/openshift/client-go/operator/clientset/versioned/typed/operator/v1alpha1"
	"github.com/openshift/library-go/pkg/controller/factory"
	"github.com/openshift/library-go/pkg/operator/events"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes/fake"
	corelisters "k8s.io/client-go/listers/core/v1"
	clienttesting "k8s.io/client-go/testing"
	"k8s.io/client-go/tools/cache"
	clocktesting "k8s.io/utils/clock/testing"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass/passtest"
)

// scene is an API server with EtcdBackups and pods.
type scene struct {
	*testing.T
	operatorclient.EtcdBackupInterface
	clock    *clocktesting.FakePassiveClock
	kube     *fake.Clientset
	source   passtest.Source
	act      func() error
	pods     cache.Indexer
	requests []operatorv1alpha1.EtcdBackup
	edits    []factstest.Edit
}

func newScene(t *testing.T, names ...string) *scene {
	s := &scene{
		T: t, clock: clocktesting.NewFakePassiveClock(factstest.Epoch), kube: fake.NewClientset(),
		pods: cache.NewIndexer(cache.MetaNamespaceKeyFunc, cache.Indexers{cache.NamespaceIndex: cache.MetaNamespaceIndexFunc}),
	}
	for _, name := range names {
		s.requests = append(s.requests, operatorv1alpha1.EtcdBackup{ObjectMeta: metav1.ObjectMeta{Name: name, UID: types.UID("uid-" + name), CreationTimestamp: metav1.NewTime(factstest.Epoch)}})
	}
	operator := &pass.Operator{Source: &s.source, Client: passtest.NewEtcdResource(operatorv1.Managed), Recorder: events.NewInMemoryRecorder("test", s.clock), Clock: s.clock}
	act := pass.Sync(operator, NewRequests(operator, RequestConfig{
		EtcdBackups: s, Pods: s.kube.CoreV1(), AllPods: corelisters.NewPodLister(s.pods), Synced: func() bool { return true }, OperatorImage: "operator",
	}))
	queue := factory.NewSyncContext(RequestsName, operator.Recorder)
	t.Cleanup(queue.Queue().ShutDown)
	s.act = func() error { return act(t.Context(), queue) }
	return s
}

func (s *scene) ApplyStatus(_ context.Context, b *applyoperatorv1alpha1.EtcdBackupApplyConfiguration, _ metav1.ApplyOptions) (*operatorv1alpha1.EtcdBackup, error) {
	i := slices.IndexFunc(s.requests, func(r operatorv1alpha1.EtcdBackup) bool { return r.Name == *b.Name })
	s.requests[i].Status.Conditions = nil
	for _, c := range b.Status.Conditions {
		s.requests[i].Status.Conditions = append(s.requests[i].Status.Conditions, metav1.Condition{Type: *c.Type, Status: *c.Status, Reason: *c.Reason, Message: *c.Message, LastTransitionTime: *c.LastTransitionTime})
	}
	return &s.requests[i], nil
}

// pass publishes a pass some time later, and returns the pods that there are then.
func (s *scene) pass(after time.Duration) []corev1.Pod {
	s.Helper()
	s.clock.SetTime(s.clock.Now().Add(after))
	var p pass.Pass
	p.Snapshot = factstest.New(s.edits...)
	p.Objects.EtcdBackups = observe.Listed(slices.Clone(s.requests))
	s.source.Publish(p)
	if err := s.act(); err != nil {
		s.Fatal(err)
	}
	list, err := s.kube.CoreV1().Pods(namespace).List(s.Context(), metav1.ListOptions{})
	if err != nil {
		s.Fatal(err)
	}
	all := make([]any, len(list.Items))
	for i := range list.Items {
		if list.Items[i].CreationTimestamp.IsZero() {
			list.Items[i].CreationTimestamp = metav1.NewTime(s.clock.Now())
			s.update(&list.Items[i])
		}
		all[i] = &list.Items[i]
	}
	if err := s.pods.Replace(all, ""); err != nil {
		s.Fatal(err)
	}
	return list.Items
}

func (s *scene) update(pod *corev1.Pod) {
	s.Helper()
	if _, err := s.kube.CoreV1().Pods(namespace).Update(s.Context(), pod, metav1.UpdateOptions{}); err != nil {
		s.Fatal(err)
	}
	if err := s.pods.Update(pod); err != nil {
		s.Fatal(err)
	}
}

// end has the container of a pod end with a message.
func (s *scene) end(pod *corev1.Pod, phase corev1.PodPhase, exitCode int32, message string) {
	s.Helper()
	pod.Status.Phase = phase
	pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: "backup", State: corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{ExitCode: exitCode, Message: message}}}}
	s.update(pod)
}

// want compares which condition of a request holds, and its message.
func (s *scene) want(name string, condition operatorv1alpha1.BackupConditionReason, message string) {
	s.Helper()
	i := slices.IndexFunc(s.requests, func(r operatorv1alpha1.EtcdBackup) bool { return r.Name == name })
	var holding []string
	for _, c := range s.requests[i].Status.Conditions {
		if c.Status == metav1.ConditionTrue {
			holding = append(holding, c.Type)
		}
	}
	found := meta.FindStatusCondition(s.requests[i].Status.Conditions, string(condition))
	if !slices.Equal(holding, []string{string(condition)}) || !strings.Contains(found.Message, message) {
		s.Errorf("%s: got %+v, want %s: %s", name, s.requests[i].Status.Conditions, condition, message)
	}
}

// K4.
func TestThreeBackupsThatAreAskedForInOneSecondAreAllMade(t *testing.T) {
	s := newScene(t, "c", "a", "b")
	for i, name := range []string{"a", "b", "c"} {
		pods := s.pass(again)
		if len(pods) != i+1 {
			t.Fatalf("there are %d pods", len(pods))
		}
		s.want(name, operatorv1alpha1.BackupPending, "a pod is taking the backup")
		if i < 2 {
			s.want("c", operatorv1alpha1.BackupPending, "EtcdBackup "+name+" to finish")
		}
		at := slices.IndexFunc(pods, func(p corev1.Pod) bool { return p.Name == "etcd-backup-uid-"+name })
		pod := &pods[at]
		if pod.Spec.NodeName != string(factstest.B.Node()) || !strings.HasSuffix(pod.Spec.Containers[0].Command[3], "/backup-"+name) || pod.OwnerReferences[0].Name != name {
			t.Errorf("unexpected pod: %+v", pod)
		}
		pod.Status.Phase = corev1.PodRunning
		s.update(pod)
		if s.pass(again); len(s.requests) != 3 {
			t.Error("another one begins")
		}
		s.end(pod, corev1.PodSucceeded, 0, fmt.Sprintf("revision %d with 7 keys", i))
	}
	s.pass(again)
	for i, name := range []string{"a", "b", "c"} {
		s.want(name, operatorv1alpha1.BackupCompleted, fmt.Sprintf("directory /var/lib/etcd-auto-backup/backup-%s of node node-b: revision %d with 7 keys", name, i))
	}
	if pods := s.pass(again); len(pods) != 3 {
		t.Errorf("there are %d pods", len(pods))
	}
}

// K1.
func TestABackupThatFailsIsFailedWithItsCause(t *testing.T) {
	s := newScene(t, "a")
	s.end(&s.pass(0)[0], corev1.PodFailed, 1, "the backup failed: no space left on device")
	s.pass(again)
	s.want("a", operatorv1alpha1.BackupFailed, "no space left on device")
	if pods := s.pass(again); len(pods) != 1 {
		t.Errorf("there are %d pods", len(pods))
	}
}

func TestAnEmptyListOfKeysIsNoWishForABackupThatAllCanRead(t *testing.T) {
	s := newScene(t, "a")
	s.requests[0].Annotations = map[string]string{encryptFor: ""}
	if command := s.pass(0)[0].Spec.Containers[0].Command; !slices.Contains(command, "--encrypt-for=") {
		t.Errorf("the program does not hear of it: %v", command)
	}
}

func TestABackupForAVolumeIsWhereTheSchedulerPutsIt(t *testing.T) {
	s := newScene(t, "a", "b")
	s.requests[0].Spec.PVCName = "volume"
	s.requests[0].Annotations = map[string]string{encryptFor: "age1"}
	pod := &s.pass(0)[0]
	if !slices.Contains(pod.Spec.Containers[0].Command, "--encrypt-for=age1") {
		t.Errorf("it is not encrypted: %v", pod.Spec.Containers[0].Command)
	}
	if claim := pod.Spec.Volumes[4].PersistentVolumeClaim; pod.Spec.NodeName != "" || claim == nil || claim.ClaimName != "volume" || len(pod.Spec.NodeSelector) != 1 {
		t.Errorf("unexpected pod: %+v", pod.Spec)
	}
	// There is no such volume. That holds nobody else up.
	pod.Status.Phase = corev1.PodPending
	pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodScheduled, Status: corev1.ConditionFalse, Message: `persistentvolumeclaim "volume" not found`}}
	s.update(pod)
	if pods := s.pass(again); len(pods) != 2 {
		t.Errorf("there are %d pods", len(pods))
	}
	s.want("a", operatorv1alpha1.BackupPending, `"volume" not found`)
	if pods := s.pass(2 * time.Minute); len(pods) != 1 {
		t.Errorf("there are %d pods", len(pods))
	}
	s.want("a", operatorv1alpha1.BackupFailed, `"volume" not found`)
}

func TestAPodThatTheAPIServerRefusesIsAFailure(t *testing.T) {
	s := newScene(t, "a")
	s.kube.PrependReactor("create", "pods", func(clienttesting.Action) (bool, runtime.Object, error) {
		return true, nil, apierrors.NewInvalid(corev1.SchemeGroupVersion.WithKind("Pod").GroupKind(), "x", nil)
	})
	s.pass(0)
	s.want("a", operatorv1alpha1.BackupFailed, "is invalid")
}

func TestNoVolumeOfBackupsIsMountedOnAWorker(t *testing.T) {
	s := newScene(t, "a")
	s.requests[0].Spec.PVCName = "volume"
	s.edits = []factstest.Edit{factstest.NewNode(factstest.D), factstest.Node(factstest.D, func(n *facts.Node) { n.WorkerMachine = "w" })}
	if affinity := s.pass(0)[0].Spec.Affinity.String(); !strings.Contains(affinity, "Key:metadata.name,Operator:NotIn,Values:[node-d]") {
		t.Errorf("affinity: %s", affinity)
	}
}
