package installer

import (
	"fmt"
	"slices"
	"strconv"
	"time"

	operatorv1 "github.com/openshift/api/operator/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/gate"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/rollout"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

const (
	appLabel      = "app"
	appInstaller  = "installer"
	revisionLabel = "revision"
	// downAnnotation is on an installer pod for a voter that was down before.
	downAnnotation = "etcd.openshift.io/voter-was-down"

	installerFailed = "InstallerFailed"

	// startLimit is how long a node may be without the pod that was installed. It is less than the time after which
	// library-go's MissingStaticPodController is Degraded.
	startLimit = 2 * time.Minute
	// finishLimit is how long after its etcd pod an installer pod may be reported as finished.
	finishLimit = 30 * time.Second
	// installLimit is how long an installer pod may take.
	installLimit = 5 * time.Minute
)

// plan is what a pass asks for. Two observations that give equal plans agree.
type plan struct {
	// Statuses are those of all nodes, as they should be.
	Statuses []operatorv1.NodeStatus
	// Create are installer pods that are missing, Delete names of pods that are in the way or no longer allowed.
	Create []installerPod
	Delete []string
	Events []event
	// next is when the next pass must begin at the latest.
	next time.Time
}

type installerPod struct {
	Node     string
	Revision int32
	Name     string
	// Down: the voter on the node was down before.
	Down bool
	// Permit is the gate's. With the purpose NewAddress, the pod restarts etcd and brings no revision.
	Permit gate.Permit
}

type event struct{ Reason, Message string }

// planner makes a plan from one observation.
type planner struct {
	plan
	pods    []corev1.Pod
	latest  int32
	rollout *rollout.Decision
	now     time.Time
}

// planFrom says what follows from one observation of the cluster.
func planFrom(p *pass.Pass, now time.Time) plan {
	status := &p.Objects.Etcd.Value.Status
	w := planner{pods: p.Objects.Pods.Items, latest: status.LatestAvailableRevision, rollout: &p.Rollout, now: now}
	for _, s := range status.NodeStatuses {
		w.Statuses = append(w.Statuses, *s.DeepCopy())
	}
	for i := range w.Statuses {
		w.follow(&w.Statuses[i])
	}
	for i := range w.Statuses {
		w.install(&w.Statuses[i])
	}
	w.restartMoved(&p.Snapshot)
	w.deleteLeftovers()
	return w.plan
}

// follow writes down what became of a node. What runs counts, whoever installed it.
func (w *planner) follow(s *operatorv1.NodeStatus) {
	running, why := w.readyRevision(s.NodeName), "static pod is ready"
	if w.staysDown(s) {
		running, why = s.TargetRevision, "etcd on that node was down before the install, and still is"
	}
	if running > 0 && running >= s.CurrentRevision {
		if running > s.CurrentRevision {
			w.say("NodeCurrentRevisionChanged", "Updated node %q from revision %d to %d because %s", s.NodeName, s.CurrentRevision, running, why)
			s.CurrentRevision = running
		}
		if s.TargetRevision == running && !isUnfinished(w.pod(nameOf(s, running))) {
			s.TargetRevision = 0
		}
	}
	pod := w.pod(nameOf(s, w.latest))
	if pod == nil || pod.DeletionTimestamp != nil || pod.Status.Phase != corev1.PodFailed && !w.isStuck(pod) {
		return
	}
	errors := observe.LastWords(pod)
	at := metav1.NewTime(w.now)
	s.LastFailedCount = failuresOf(s, w.latest) + 1
	s.LastFailedRevision, s.LastFailedReason, s.LastFailedTime, s.LastFailedRevisionErrors = w.latest, installerFailed, &at, errors
	// The other nodes need not wait for a node that is not touched.
	s.TargetRevision = 0
	w.say("InstallerPodFailed", "installer of revision %d on node %q failed: %v", w.latest, s.NodeName, errors)
}

// staysDown: the voter was down before the install, and still is. It counts as down at this revision,
// and the others go on as far as quorum bears it (rule R13.4). One that was not down holds them back: the revision may be broken.
func (w *planner) staysDown(s *operatorv1.NodeStatus) bool {
	pod := w.pod(nameOf(s, s.TargetRevision))
	if !hasSucceeded(pod) || pod.Annotations[downAnnotation] == "" || w.runningRevision(s.NodeName) != s.TargetRevision || w.readyRevision(s.NodeName) > 0 {
		return false
	}
	if late := observe.FinishedAt(pod).Add(startLimit); w.now.Before(late) {
		passBy(&w.next, late)
		return false
	}
	return true
}

// isStuck: an installer pod that has not ended within installLimit has failed, perhaps for want of an image. It is deleted with the
// leftovers, since the next one has another name.
func (w *planner) isStuck(pod *corev1.Pod) bool {
	return isUnfinished(pod) && !w.now.Before(pod.CreationTimestamp.Add(installLimit))
}

// permission is what the core says about a node; the zero value: the node needs no install.
func (w *planner) permission(node string) rollout.NodePermission {
	return facts.First(w.rollout.Install, func(p rollout.NodePermission) bool { return string(p.Node) == node })
}

// install takes the next step towards the latest revision on a node, if the core allows it.
func (w *planner) install(s *operatorv1.NodeStatus) {
	permission := w.permission(s.NodeName)
	if permission.Answer == "" || w.latest == 0 {
		return
	}
	if until := observe.InstallPausedUntil(s, w.latest, w.now); w.now.Before(until) {
		passBy(&w.next, until)
		return
	}
	switch permission.Answer {
	case rollout.MustWait:
		if !w.isReplacing(s) {
			s.TargetRevision = 0
		}
		return
	case rollout.MayBeNext:
		if w.mayBegin(s) {
			s.TargetRevision = w.latest
			w.say("NodeTargetRevisionChanged", "Updating node %q from revision %d to %d because %s", s.NodeName, s.CurrentRevision, w.latest, permission.Message())
		}
		return
	case rollout.MayStart:
		s.TargetRevision = 0
	case rollout.MayGoOn:
		if s.TargetRevision == 0 {
			// The install has just ended: follow has cleared the target.
			return
		}
	}
	name := nameOf(s, w.latest)
	switch pod := w.pod(name); {
	case pod == nil:
		down := permission.Reason == reason.VoterIsDownAnyway
		w.Create = append(w.Create, installerPod{Node: s.NodeName, Revision: w.latest, Name: name, Down: down, Permit: permission.Permit})
	case isUnfinished(pod):
		passBy(&w.next, w.now.Add(judgeAgain))
	case hasSucceeded(pod) && !isFormer(w.pod("etcd-"+s.NodeName), pod):
		if late := observe.FinishedAt(pod).Add(startLimit); w.now.Before(late) {
			passBy(&w.next, late)
		} else if pod.DeletionTimestamp == nil {
			w.Delete = append(w.Delete, name)
		}
	}
}

// isFormer: the kubelet still reports the etcd pod from before an install. It has the manifest, and to write that again would
// change nothing. A pod that began later is from another manifest, which somebody put there.
func isFormer(etcd, installer *corev1.Pod) bool {
	return etcd != nil && etcd.CreationTimestamp.Time.Before(observe.FinishedAt(installer))
}

// isReplacing: the manifest of the target revision was written a moment ago, and the kubelet has not replaced the pod yet.
// Its voter still answers, and must not count as one that stays. The target holds the others back.
func (w *planner) isReplacing(s *operatorv1.NodeStatus) bool {
	if s.TargetRevision == 0 {
		return false
	}
	pod := w.pod(nameOf(s, s.TargetRevision))
	if !hasSucceeded(pod) || w.runningRevision(s.NodeName) == s.TargetRevision {
		return false
	}
	late := observe.FinishedAt(pod).Add(startLimit)
	passBy(&w.next, late)
	return w.now.Before(late)
}

// mayBegin: the core chose this node, drains are held back, its pod could run at once, and no other node has the target, of
// which the API lets one be.
func (w *planner) mayBegin(s *operatorv1.NodeStatus) bool {
	if w.rollout.Step != rollout.Install || w.rollout.Next != facts.NodeName(s.NodeName) {
		return false
	}
	// An installer pod that is being deleted may still do its work.
	leftover := func(pod corev1.Pod) bool {
		return pod.Labels[appLabel] == appInstaller && pod.Spec.NodeName == s.NodeName && isUnfinished(&pod)
	}
	return !slices.ContainsFunc(w.pods, leftover) &&
		!slices.ContainsFunc(w.Statuses, func(other operatorv1.NodeStatus) bool { return other.TargetRevision != 0 })
}

// deleteLeftovers deletes unfinished installer pods that are not allowed, or no longer: one day they would restart etcd.
func (w *planner) deleteLeftovers() {
	for i := range w.pods {
		pod := &w.pods[i]
		if pod.Labels[appLabel] != appInstaller || !isUnfinished(pod) || pod.DeletionTimestamp != nil || w.isAllowed(pod) {
			continue
		}
		w.Delete = append(w.Delete, pod.Name)
	}
	slices.Sort(w.Delete)
}

func (w *planner) isAllowed(pod *corev1.Pod) bool {
	return pod.Name == w.restartPod() || slices.ContainsFunc(w.Statuses, func(s operatorv1.NodeStatus) bool {
		answer := w.permission(s.NodeName).Answer
		return nameOf(&s, w.latest) == pod.Name && (answer == rollout.MayStart || answer == rollout.MayGoOn || w.isFinishing(pod))
	})
}

// isFinishing: the kubelet reports the etcd pod that an installer pod of the latest revision wrote, but not yet that the
// installer has exited. It is the record of the host's files: without it, two more pods would install them again.
func (w *planner) isFinishing(installer *corev1.Pod) bool {
	node := installer.Spec.NodeName
	if w.latest == 0 || w.runningRevision(node) != w.latest {
		return false
	}
	started := w.pod("etcd-" + node).CreationTimestamp
	late := started.Add(finishLimit)
	if started.Before(&installer.CreationTimestamp) || !w.now.Before(late) {
		return false
	}
	passBy(&w.next, late)
	return true
}

func (w *planner) say(about, format string, arguments ...any) {
	w.Events = append(w.Events, event{about, fmt.Sprintf(format, arguments...)})
}

func (w *planner) pod(name string) *corev1.Pod {
	return facts.Find(w.pods, func(p corev1.Pod) bool { return p.Name == name })
}

// runningRevision is that of the static pod that a node's kubelet reports; 0 for none.
func (w *planner) runningRevision(node string) int32 {
	pod := w.pod("etcd-" + node)
	if pod == nil {
		return 0
	}
	revision, err := strconv.ParseInt(pod.Labels[revisionLabel], 10, 32)
	if err != nil {
		return 0
	}
	return int32(revision)
}

func (w *planner) readyRevision(node string) int32 {
	pod := w.pod("etcd-" + node)
	if pod == nil || pod.DeletionTimestamp != nil || !observe.PodReady(pod).Holds() {
		return 0
	}
	return w.runningRevision(node)
}

// nameOf is the name of the installer pod that comes next, as library-go calls it.
func nameOf(s *operatorv1.NodeStatus, revision int32) string {
	if retry := failuresOf(s, revision); retry > 0 {
		return fmt.Sprintf("installer-%d-retry-%d-%s", revision, retry, s.NodeName)
	}
	return fmt.Sprintf("installer-%d-%s", revision, s.NodeName)
}

func failuresOf(s *operatorv1.NodeStatus, revision int32) int {
	if s.LastFailedRevision != revision {
		return 0
	}
	return s.LastFailedCount
}

func isUnfinished(pod *corev1.Pod) bool {
	return pod != nil && pod.Status.Phase != corev1.PodSucceeded && pod.Status.Phase != corev1.PodFailed
}

func hasSucceeded(pod *corev1.Pod) bool {
	return pod != nil && pod.Status.Phase == corev1.PodSucceeded
}
