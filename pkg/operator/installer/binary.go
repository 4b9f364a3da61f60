package installer

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/openshift/library-go/pkg/operator/resource/resourceapply"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/klog/v2"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/rollout"
	"github.com/openshift/cluster-etcd-operator/pkg/host/install"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

const (
	// appBinary is the label of pods that bring a build of etcd-member and nothing else.
	appBinary = "etcd-host-binary"
	// skipBinary is the flag with which a pod for files leaves that binary alone.
	skipBinary = "--skip-binary"
)

// bringBinary brings this operator's build of etcd-member to the first host that lacks it and may take it (rule R13.11). No
// other host is touched until that one has it, so a build that fails its smoke test goes no further.
func (c *controller) bringBinary(ctx context.Context, p *pass.Pass, r *pass.Result) {
	pods, view := c.binaryPods(), facts.NewView(&p.Snapshot)
	if c.binaryUnderWay(ctx, view, pods, r) {
		passBy(&r.Next, c.Clock.Now().Add(judgeAgain))
		return
	}
	failed := slices.IndexFunc(pods, func(pod *corev1.Pod) bool { return c.stopsBuild(p, view, pods, pod) })
	i := slices.IndexFunc(view.SortedNodes, func(node *facts.Node) bool {
		// The host of the failure may be cordoned or on hold by now. One whose voter is down has nothing to lose.
		if _, voter := view.VoterOn(node.Name); failed >= 0 && pods[failed].Spec.NodeName != string(node.Name) && (voter == nil || !voter.IsDown()) {
			return false
		}
		// Outside an upgrade, the pod would most likely just replace one that a drain has evicted.
		canWait := mayBeDrained(node) && !p.Upgrading()
		return !c.hasBuild(p, pods, node) && !canWait && !isLeaving(view, node) && rollout.MayTakeBinary(view, node.Name) &&
			!c.isOfFormerOperator(node.Etcd.Revision)
	})
	if i < 0 {
		if failed >= 0 {
			reportFailedBuild(pods[failed], r)
		}
		return
	}
	wanted, err := c.binaryPod(p, view.SortedNodes[i])
	if err != nil {
		r.Fail(err)
		return
	}
	if j := slices.IndexFunc(pods, func(pod *corev1.Pod) bool { return pod.Name == wanted.Name }); j >= 0 {
		// After a rollback, an older pod has this build. It would count again once the pod that replaced its binary is gone.
		older := slices.IndexFunc(pods, func(pod *corev1.Pod) bool {
			return pod != pods[j] && pod.Spec.NodeName == wanted.Spec.NodeName && hasSucceeded(pod) && c.isOfThisBuild(pod) && c.isEvidence(p, pod)
		})
		if older >= 0 && hasSucceeded(pods[j]) {
			j = older
		}
		c.clearBinaryPod(ctx, pods[j], r)
		return
	}
	err = c.createBinaryPod(ctx, p, wanted)
	r.Fail(err)
	r.Again = r.Again || err == nil
}

// stopsBuild reports whether a pod has failed to bring this build to a host that stays, and still lacks it.
func (c *controller) stopsBuild(p *pass.Pass, view *facts.View, pods []*corev1.Pod, pod *corev1.Pod) bool {
	node := view.Node(facts.NodeName(pod.Spec.NodeName))
	return pod.Labels[appLabel] == appBinary && pod.Status.Phase == corev1.PodFailed && c.isOfThisBuild(pod) &&
		node.IsReady() && node.ControlPlane && !isLeaving(view, node) && !c.hasBuild(p, pods, node)
}

func reportFailedBuild(pod *corev1.Pod, r *pass.Result) {
	r.Fail(fmt.Errorf("node %s keeps its etcd-member, and no further host gets the new one; "+
		"see `oc logs -n %s %s --all-containers`: %s",
		pod.Spec.NodeName, namespace, pod.Name, strings.Join(observe.LastWords(pod), "; ")))
}

// LackBuild names the nodes of voters that are not known to have this operator's build of etcd-member (rule R15.5).
func LackBuild(o *pass.Operator, config Config, p *pass.Pass) (nodes []string) {
	c := controller{Operator: o, Config: config}
	pods := c.binaryPods()
	for _, m := range facts.NewView(&p.Snapshot).SortedMembers {
		if !m.Learner && m.Node != nil && !c.hasBuild(p, pods, m.Node) {
			nodes = append(nodes, string(m.Node.Name))
		}
	}
	return nodes
}

func (c *controller) binaryPods() []*corev1.Pod {
	pods, _ := c.AllPods.Pods(namespace).List(labels.Everything()) // Listing a cache cannot fail.
	return slices.DeleteFunc(pods, func(pod *corev1.Pod) bool { return !bringsBinary(pod) })
}

func (c *controller) hasBuild(p *pass.Pass, pods []*corev1.Pod, node *facts.Node) bool {
	last := newest(pods, string(node.Name))
	return last != nil && c.isOfThisBuild(last) && c.isEvidence(p, last)
}

// bringsBinary reports whether a pod replaces etcd-member. The pods for files of earlier releases did.
func bringsBinary(pod *corev1.Pod) bool {
	app := pod.Labels[appLabel]
	return (app == appBinary || app == appInstaller || app == appFiles) &&
		len(pod.Spec.Containers) > 0 && !slices.Contains(pod.Spec.Containers[0].Args, skipBinary)
}

func (c *controller) isOfThisBuild(pod *corev1.Pod) bool {
	return pod.Spec.Containers[0].Image == c.OperatorImage
}

// binaryUnderWay reports whether a host is being given a binary. It deletes a pod that may no longer do that.
func (c *controller) binaryUnderWay(ctx context.Context, view *facts.View, pods []*corev1.Pod, r *pass.Result) (busy bool) {
	for _, pod := range pods {
		if pod.Labels[appLabel] != appBinary || !isUnfinished(pod) && pod.DeletionTimestamp == nil {
			continue
		}
		node := facts.NodeName(pod.Spec.NodeName)
		// A pod on a node that is lost may never end.
		busy = busy || !view.Node(node).Lost()
		switch {
		case pod.DeletionTimestamp != nil:
		case !c.isOfThisBuild(pod) || !rollout.MayTakeBinary(view, node):
			c.deletePod(ctx, pod, r)
		case c.Clock.Since(pod.CreationTimestamp.Time) >= installLimit:
			r.Fail(fmt.Errorf("pod %s has not finished within %s, and no further host gets the new etcd-member; "+
				"see `oc describe pod -n %s %[1]s`", pod.Name, installLimit, namespace))
		}
	}
	return busy
}

// clearBinaryPod frees the name of a finished pod. A failure of this build is left to be read first.
func (c *controller) clearBinaryPod(ctx context.Context, pod *corev1.Pod, r *pass.Result) {
	if pod.Status.Phase == corev1.PodFailed && c.isOfThisBuild(pod) {
		reportFailedBuild(pod, r)
		if later := observe.FinishedAt(pod).Add(installLimit); c.Clock.Now().Before(later) {
			passBy(&r.Next, later)
			return
		}
	}
	c.deletePod(ctx, pod, r)
}

func (c *controller) deletePod(ctx context.Context, pod *corev1.Pod, r *pass.Result) {
	if err := c.MayWrite(ctx); err != nil {
		r.Fail(err)
		return
	}
	if _, _, err := resourceapply.DeletePod(ctx, c.Pods, c.Recorder, pod); err != nil {
		r.Fail(fmt.Errorf("delete pod %s: %w", pod.Name, err))
		return
	}
	r.Again = true
}

func (c *controller) createBinaryPod(ctx context.Context, p *pass.Pass, pod *corev1.Pod) error {
	if err := c.CheckAge(p); err != nil {
		return err
	}
	if err := c.MayWrite(ctx); err != nil {
		return err
	}
	_, err := c.Pods.Pods(namespace).Create(ctx, pod, metav1.CreateOptions{FieldManager: Name})
	if err != nil && !apierrors.IsAlreadyExists(err) {
		return fmt.Errorf("create pod %s: %w", pod.Name, err)
	}
	klog.FromContext(ctx).Info("installing etcd-member", "node", pod.Spec.NodeName)
	return nil
}

// binaryPod is an installer pod that mounts nothing from the API: its smoke test reads the host's own manifest, bundles and
// certificates.
func (c *controller) binaryPod(p *pass.Pass, node *facts.Node) (*corev1.Pod, error) {
	cluster, err := clusterFile(p)
	if err != nil {
		return nil, err
	}
	name, revision := string(node.Name), strconv.Itoa(node.Etcd.Revision)
	pod := podTemplate().DeepCopy()
	pod.Name, pod.Labels, pod.Spec.NodeName = appBinary+"-"+name, recordLabels(appBinary), name
	pod.Annotations[clusterAnnotation], pod.Annotations[nodeAnnotation] = cluster, nodeUID(p, name)

	container := &pod.Spec.Containers[0]
	container.Image, container.Command, container.Args = c.OperatorImage, []string{"etcd-member", "install-binary"}, nil
	container.VolumeMounts = slices.DeleteFunc(container.VolumeMounts, func(m corev1.VolumeMount) bool { return m.Name == "host" })

	tryWithHostCertificates(pod)
	trial := &pod.Spec.InitContainers[1]
	trial.Command = slices.Insert(trial.Command, len(trial.Command)-1,
		"--manifest=/host/manifests/"+install.ManifestFile, "--installed=/host/bin/etcd-member")
	trial.VolumeMounts = append(trial.VolumeMounts,
		corev1.VolumeMount{Name: "manifests", MountPath: "/host/manifests", ReadOnly: true},
		corev1.VolumeMount{Name: "installed", MountPath: "/host/bin", ReadOnly: true})
	pod.Spec.Volumes = append(pod.Spec.Volumes,
		hostDirectory("revision", hostResources+"/"+podConfigMap+"-"+revision+"/configmaps"),
		hostDirectory("manifests", "/etc/kubernetes/manifests"),
		hostDirectory("installed", hostResources+"/etcd-host/bin"))
	return pod, c.fillTrial(pod, revision)
}
