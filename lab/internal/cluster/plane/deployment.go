package plane

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/payload"
	"github.com/openshift/cluster-etcd-operator/lab/internal/host/hostinit"
)

const operatorDeployment = "etcd-operator"

// record is the file in which the operator records its passes.
func (p *Plane) record() string { return filepath.Join(p.options.Work, "passes.jsonl") }

// shareRecord creates the record, which hosts mount. Any user may write it: the operator's pod is not root.
func (p *Plane) shareRecord() (string, error) {
	if !p.options.OperatorPod {
		return "", nil
	}
	return p.record(), errors.Join(os.WriteFile(p.record(), nil, 0o600), os.Chmod(p.record(), 0o666))
}

// deployOperator runs the operator as the Deployment of its manifests, with what that needs in a cluster.
func (p *Plane) deployOperator(ctx context.Context) error {
	deployment, err := p.readDeployment()
	if err != nil {
		return err
	}
	if err := p.addRecord(ctx, &deployment.Spec.Template.Spec); err != nil {
		return err
	}
	if p.options.ShortLease {
		if _, err := p.client.CoreV1().ConfigMaps(operatorNamespace).Patch(ctx, "etcd-operator-config", types.MergePatchType,
			fmt.Appendf(nil, `{"data":{"config.yaml":%q}}`, operatorConfig), metav1.PatchOptions{}); err != nil {
			return fmt.Errorf("shorten the operator's lease: %w", err)
		}
	}
	if err := p.startPodNetwork(ctx); err != nil {
		return err
	}
	if err := p.startVersionOperator(ctx); err != nil {
		return err
	}
	if _, err := p.client.AppsV1().Deployments(operatorNamespace).Create(ctx, deployment, metav1.CreateOptions{FieldManager: "lab"}); err != nil {
		return fmt.Errorf("create the operator's Deployment: %w", err)
	}
	go p.watchAudit(ctx)
	followed := map[string]bool{}
	go keep(ctx, "the operator's log", keepInterval, func(ctx context.Context) error { return p.followOperatorLogs(ctx, followed) })
	return nil
}

// readDeployment returns the Deployment of the manifests, as the options want it.
func (p *Plane) readDeployment() (*appsv1.Deployment, error) {
	deployment, err := payload.Deployment(filepath.Join(p.options.Programs, "manifests"), p.firstImage())
	if err != nil {
		return nil, err
	}
	if p.operatorStopped() != nil {
		deployment.Spec.Replicas = new(int32(0))
	}
	if p.options.OperatorOn != "" {
		node := corev1.NodeSelectorRequirement{Key: corev1.LabelHostname, Operator: corev1.NodeSelectorOpIn, Values: []string{p.options.OperatorOn}}
		deployment.Spec.Template.Spec.Affinity = &corev1.Affinity{NodeAffinity: &corev1.NodeAffinity{
			PreferredDuringSchedulingIgnoredDuringExecution: []corev1.PreferredSchedulingTerm{
				{Weight: 100, Preference: corev1.NodeSelectorTerm{MatchExpressions: []corev1.NodeSelectorRequirement{node}}},
			},
		}}
	}
	return deployment, nil
}

// scaleOperator starts or stops the operator as `oc scale` does.
func (p *Plane) scaleOperator(ctx context.Context, runs bool) error {
	replicas := 0
	if runs {
		replicas = 1
	}
	_, err := p.client.AppsV1().Deployments(operatorNamespace).Patch(ctx, operatorDeployment, types.MergePatchType,
		fmt.Appendf(nil, `{"spec":{"replicas":%d}}`, replicas), metav1.PatchOptions{})
	return err
}

// addRecord has the operator record its passes for the verdict. Pod security admission forbids the volume for that, so it is
// asked about the pod without the volume, and then relaxed.
func (p *Plane) addRecord(ctx context.Context, pod *corev1.PodSpec) error {
	plain := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Name: operatorDeployment}, Spec: *pod}
	// The API server takes up a new admission policy after a second. A pod from before that would never start.
	var refusal error
	err := p.wait(ctx, func(ctx context.Context) (bool, string) {
		var admitted *corev1.Pod
		admitted, refusal = p.client.CoreV1().Pods(operatorNamespace).Create(ctx, plain, metav1.CreateOptions{DryRun: []string{metav1.DryRunAll}})
		return refusal != nil || admitted.Spec.HostUsers == nil, "policy no-user-namespaces is not in force"
	})
	if err := errors.Join(refusal, err); err != nil {
		return fmt.Errorf("the operator's pod is not admitted: %w", err)
	}
	relaxed := []byte(`{"metadata":{"labels":{"pod-security.kubernetes.io/enforce":"privileged","pod-security.kubernetes.io/warn":"privileged"}}}`)
	if _, err := p.client.CoreV1().Namespaces().Patch(ctx, operatorNamespace, types.MergePatchType, relaxed, metav1.PatchOptions{}); err != nil {
		return fmt.Errorf("relax pod security: %w", err)
	}
	pod.Volumes = append(pod.Volumes, corev1.Volume{Name: "record", VolumeSource: corev1.VolumeSource{HostPath: &corev1.HostPathVolumeSource{Path: hostinit.Record}}})
	container := &pod.Containers[0]
	container.VolumeMounts = append(container.VolumeMounts, corev1.VolumeMount{Name: "record", MountPath: hostinit.Record})
	container.Args = append(container.Args, "--record="+hostinit.Record)
	return nil
}

// followOperatorLogs appends the log of each container of the operator to one file, which outlasts the hosts.
func (p *Plane) followOperatorLogs(ctx context.Context, followed map[string]bool) error {
	pods := p.client.CoreV1().Pods(operatorNamespace)
	list, err := pods.List(ctx, metav1.ListOptions{ResourceVersion: "0"})
	if err != nil {
		return err
	}
	for _, pod := range list.Items {
		i := slices.IndexFunc(pod.Status.ContainerStatuses, func(s corev1.ContainerStatus) bool { return s.ContainerID != "" && !followed[s.ContainerID] })
		if i < 0 {
			continue
		}
		stream, err := pods.GetLogs(pod.Name, &corev1.PodLogOptions{Follow: true}).Stream(ctx)
		if err != nil {
			return err
		}
		log, err := os.OpenFile(p.logPath("operator"), os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o640)
		if err != nil {
			return errors.Join(err, stream.Close())
		}
		followed[pod.Status.ContainerStatuses[i].ContainerID] = true
		go func() {
			defer log.Close()
			defer stream.Close()
			// The stream breaks when its host dies.
			_, _ = io.Copy(log, stream)
		}()
	}
	return nil
}
