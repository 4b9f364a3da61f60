package backup

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	operatorv1alpha1 "github.com/openshift/api/operator/v1alpha1"
	applyoperatorv1alpha1 "github.com/openshift/client-go/operator/applyconfigurations/operator/v1alpha1"
	operatorclient "github.com/openshift/client-go/operator/clientset/versioned/typed/operator/v1alpha1"
	"github.com/openshift/library-go/pkg/operator/resource/resourceapply"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	applymetav1 "k8s.io/client-go/applyconfigurations/meta/v1"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	corelisters "k8s.io/client-go/listers/core/v1"
	"k8s.io/klog/v2"

	"github.com/openshift/cluster-etcd-operator/bindata"
	decide "github.com/openshift/cluster-etcd-operator/pkg/decide/backup"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/names"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

const (
	// RequestsName is the name of the controller that carries out EtcdBackups.
	RequestsName = "EtcdBackupController"

	namespace = names.EtcdNamespace
	// backups is the folder for those without a volume of their own, and in the pod also for the others.
	backups = "/var/lib/etcd-auto-backup"
	// encryptFor is an annotation of Backups and EtcdBackups, with the public keys that their files are encrypted for.
	encryptFor = "etcd.openshift.io/encrypt-for"
	// again is the time between two checks of a pod that makes a backup.
	again = 5 * time.Second
)

// RequestConfig is what the controller is made from. Every field but Unknown is needed.
type RequestConfig struct {
	EtcdBackups operatorclient.EtcdBackupInterface
	Pods        corev1client.PodsGetter
	// AllPods are cached ones of namespace openshift-etcd, and Synced reports whether that cache was filled.
	AllPods corelisters.PodLister
	Synced  func() bool
	// OperatorImage is that of the pods.
	OperatorImage string
	// Unknown is asked before a request is started, and before it is reported as done.
	Unknown UnknownFields
}

type requests struct {
	*pass.Operator
	RequestConfig
}

// NewRequests returns the controller that carries out EtcdBackups, one after the other (rule R16.4).
func NewRequests(o *pass.Operator, config RequestConfig) pass.Controller {
	c := &requests{o, config}
	return pass.Controller{Name: RequestsName, Act: c.act, Conditions: pass.OnlyDegraded(RequestsName)}
}

func (c *requests) act(ctx context.Context, p *pass.Pass) (r pass.Result) {
	if !c.Synced() || p.Objects.EtcdBackups.Complete == facts.Unknown {
		r.Unread = true
		return r
	}
	open := slices.DeleteFunc(slices.Clone(p.Objects.EtcdBackups.Items), func(b operatorv1alpha1.EtcdBackup) bool {
		return b.DeletionTimestamp != nil || holds(&b, operatorv1alpha1.BackupCompleted) || holds(&b, operatorv1alpha1.BackupFailed) || holds(&b, operatorv1alpha1.BackupSkipped)
	})
	slices.SortFunc(open, func(a, b operatorv1alpha1.EtcdBackup) int {
		return cmp.Or(a.CreationTimestamp.Compare(b.CreationTimestamp.Time), cmp.Compare(a.Name, b.Name))
	})
	pods := map[string]*corev1.Pod{}
	before := ""
	for i := range open {
		pod, err := c.AllPods.Pods(namespace).Get(podName(&open[i]))
		if err != nil {
			continue
		}
		pods[pod.Name] = pod
		if state, _ := stateOf(pod); state == decide.PodRuns || state == decide.PodStarts && pod.Spec.NodeName != "" {
			before = open[i].Name
		}
	}
	node := decide.Host(facts.NewView(&p.Snapshot))
	for i := range open {
		b := &open[i]
		request := decide.Request{Before: before, Node: node, Database: p.Snapshot.LargestDatabase()}
		if pod := pods[podName(b)]; pod != nil {
			request.Pod, request.Said = stateOf(pod)
			request.Age, request.Place = c.Clock.Since(pod.CreationTimestamp.Time), placeOf(b, pod)
		}
		step, finding := decide.Answer(request)
		var err error
		if c.Unknown != nil && (step == decide.Make || step == decide.Complete) {
			request.Unknown, err = c.Unknown(ctx, b.Name)
			step, finding = decide.Answer(request)
		}
		switch {
		case apierrors.IsNotFound(err):
			continue
		case err != nil:
		case step == decide.Make:
			if err = c.make(ctx, b, node, p); err == nil {
				before = b.Name
			} else if apierrors.IsInvalid(err) {
				step, finding, err = decide.Fail, reason.Finding{Reason: reason.RequestFailed, Other: err.Error()}, nil
			}
		case step == decide.Fail && request.Pod != decide.PodFailed:
			// It might make the backup later.
			err = c.delete(ctx, b)
		}
		if err == nil {
			err = c.setConditions(ctx, b, step, pass.Sentence(finding))
		}
		r.Fail(err)
		r.Next = c.Clock.Now().Add(again)
	}
	return r
}

// placeOf names the folder with a backup.
func placeOf(b *operatorv1alpha1.EtcdBackup, pod *corev1.Pod) string {
	if b.Spec.PVCName != "" {
		return "directory " + folderOf(b) + " of PersistentVolumeClaim " + b.Spec.PVCName
	}
	return "directory " + backups + "/" + folderOf(b) + " of node " + pod.Spec.NodeName
}

// folderOf returns the folder for a backup. Those of a schedule share one.
func folderOf(b *operatorv1alpha1.EtcdBackup) string {
	return "backup-" + cmp.Or(b.Labels[scheduleLabel], b.Name)
}

// stateOf returns how far a pod is, and what it says.
func stateOf(pod *corev1.Pod) (decide.PodState, string) {
	switch pod.Status.Phase {
	case corev1.PodSucceeded:
		for _, s := range pod.Status.ContainerStatuses {
			if s.State.Terminated != nil {
				return decide.PodSucceeded, strings.TrimSpace(s.State.Terminated.Message)
			}
		}
		return decide.PodSucceeded, ""
	case corev1.PodFailed:
		return decide.PodFailed, strings.Join(observe.LastWords(pod), "; ")
	case corev1.PodRunning:
		return decide.PodRuns, ""
	}
	for _, condition := range pod.Status.Conditions {
		if condition.Type == corev1.PodScheduled && condition.Status == corev1.ConditionFalse {
			return decide.PodStarts, condition.Message
		}
	}
	for _, s := range pod.Status.ContainerStatuses {
		if s.State.Waiting != nil {
			return decide.PodStarts, s.State.Waiting.Message
		}
	}
	return decide.PodStarts, ""
}

func podName(b *operatorv1alpha1.EtcdBackup) string { return "etcd-backup-" + string(b.UID) }

// make makes the pod. The pod is deleted with the EtcdBackup; the backup stays.
func (c *requests) make(ctx context.Context, b *operatorv1alpha1.EtcdBackup, node facts.NodeName, p *pass.Pass) error {
	pod, schedules := c.pod(b, node), p.Objects.Backups.Items
	avoidWorkers(pod, p.Snapshot.Nodes)
	for i := range schedules {
		if schedules[i].Name == b.Labels[scheduleLabel] {
			pod.Spec.Containers[0].Command = append(pod.Spec.Containers[0].Command, retention(&schedules[i]))
		}
	}
	if err := c.MayWrite(ctx); err != nil {
		return err
	}
	if _, err := c.Pods.Pods(namespace).Create(ctx, pod, metav1.CreateOptions{FieldManager: RequestsName}); err != nil && !apierrors.IsAlreadyExists(err) {
		return fmt.Errorf("create pod %s for EtcdBackup %s: %w", pod.Name, b.Name, err)
	}
	klog.FromContext(ctx).Info("starting a requested backup", "etcdBackup", b.Name, "pod", pod.Name)
	return nil
}

func (c *requests) pod(b *operatorv1alpha1.EtcdBackup, node facts.NodeName) *corev1.Pod {
	pod := bindata.MustDecode[corev1.Pod]("etcd/backup-pod.yaml")
	pod.Name = podName(b)
	pod.OwnerReferences = []metav1.OwnerReference{{APIVersion: operatorv1alpha1.GroupVersion.String(), Kind: "EtcdBackup", Name: b.Name, UID: b.UID}}
	container := &pod.Spec.Containers[0]
	container.Image = c.OperatorImage
	container.Command = append(container.Command, backups+"/"+folderOf(b))
	if keys, given := b.Annotations[encryptFor]; given {
		// An empty one is a mistake, which the program names.
		container.Command = append(container.Command, "--encrypt-for="+keys)
	}
	volume := corev1.Volume{Name: "backups"}
	if b.Spec.PVCName == "" {
		pod.Spec.NodeName = string(node)
		volume.HostPath = &corev1.HostPathVolumeSource{Path: backups, Type: new(corev1.HostPathDirectoryOrCreate)}
	} else {
		// The scheduler knows which nodes reach the volume.
		pod.Spec.NodeSelector = map[string]string{"node-role.kubernetes.io/master": ""}
		volume.PersistentVolumeClaim = &corev1.PersistentVolumeClaimVolumeSource{ClaimName: b.Spec.PVCName}
	}
	pod.Spec.Volumes = append(pod.Spec.Volumes, volume)
	return pod
}

// avoidWorkers keeps the scheduler away from nodes that have a master label by mistake: the volume holds other backups (rule R14.10).
func avoidWorkers(pod *corev1.Pod, nodes []facts.Node) {
	var avoided []corev1.NodeSelectorRequirement
	for _, n := range nodes {
		if n.KeysWithheld() {
			avoided = append(avoided, corev1.NodeSelectorRequirement{
				Key: metav1.ObjectNameField, Operator: corev1.NodeSelectorOpNotIn, Values: []string{string(n.Name)},
			})
		}
	}
	if len(avoided) > 0 {
		pod.Spec.Affinity = &corev1.Affinity{NodeAffinity: &corev1.NodeAffinity{
			RequiredDuringSchedulingIgnoredDuringExecution: &corev1.NodeSelector{NodeSelectorTerms: []corev1.NodeSelectorTerm{{MatchFields: avoided}}},
		}}
	}
}

func holds(b *operatorv1alpha1.EtcdBackup, condition operatorv1alpha1.BackupConditionReason) bool {
	return meta.IsStatusConditionTrue(b.Status.Conditions, string(condition))
}

func (c *requests) delete(ctx context.Context, b *operatorv1alpha1.EtcdBackup) error {
	if err := c.MayWrite(ctx); err != nil {
		return err
	}
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: podName(b)}}
	if _, _, err := resourceapply.DeletePod(ctx, c.Pods, c.Recorder, pod); err != nil {
		return fmt.Errorf("delete the pod for EtcdBackup %s: %w", b.Name, err)
	}
	return nil
}

// setConditions writes the conditions, unless they say the same already.
func (c *requests) setConditions(ctx context.Context, b *operatorv1alpha1.EtcdBackup, step decide.Step, message string) error {
	now := operatorv1alpha1.BackupPending
	switch step {
	case decide.Complete:
		now = operatorv1alpha1.BackupCompleted
	case decide.Fail:
		now = operatorv1alpha1.BackupFailed
	}
	conditions, changed := slices.Clone(b.Status.Conditions), false
	set := func(kind operatorv1alpha1.BackupConditionReason, status metav1.ConditionStatus) {
		changed = meta.SetStatusCondition(&conditions, metav1.Condition{
			Type: string(kind), Status: status, Reason: string(now), Message: message, LastTransitionTime: metav1.NewTime(c.Clock.Now()),
		}) || changed
	}
	set(now, metav1.ConditionTrue)
	if now != operatorv1alpha1.BackupPending {
		set(operatorv1alpha1.BackupPending, metav1.ConditionFalse)
	}
	if !changed {
		return nil
	}
	status := applyoperatorv1alpha1.EtcdBackupStatus()
	for _, condition := range conditions {
		status.WithConditions(applymetav1.Condition().WithType(condition.Type).WithStatus(condition.Status).WithReason(condition.Reason).
			WithMessage(condition.Message).WithLastTransitionTime(condition.LastTransitionTime))
	}
	if err := c.MayWrite(ctx); err != nil {
		return err
	}
	_, err := c.EtcdBackups.ApplyStatus(ctx, applyoperatorv1alpha1.EtcdBackup(b.Name).WithStatus(status), metav1.ApplyOptions{FieldManager: RequestsName, Force: true})
	if err != nil && !apierrors.IsNotFound(err) {
		return fmt.Errorf("write the status of EtcdBackup %s: %w", b.Name, err)
	}
	return nil
}
