package aggregated

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"

	"github.com/openshift/library-go/pkg/operator/events"
	"github.com/openshift/library-go/pkg/operator/resource/resourceapply"
	"github.com/openshift/library-go/pkg/operator/resource/resourcehash"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/client-go/kubernetes"
	"k8s.io/utils/clock"
	"sigs.k8s.io/yaml"
)

// The namespaces of the two API servers.
const (
	OpenShift = "openshift-apiserver"
	OAuth     = "openshift-oauth-apiserver"
)

// Namespaces lists both.
var Namespaces = []string{OpenShift, OAuth}

const (
	name   = "apiserver"
	budget = "apiserver-pdb"
	// Unmanaged is the annotation of a Deployment, or of kubeapiserver/cluster, whose operator is down.
	Unmanaged = "lab/unmanaged"
	specHash  = "operator.openshift.io/spec-hash"
)

// Input is what the operators know of etcd, and how many master Nodes there are.
type Input struct {
	Servers                       []string
	Authorities, Certificate, Key string
	Masters                       int
}

const deployment = `
metadata: {name: apiserver, namespace: %[1]s}
spec:
  replicas: %[2]d
  strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}
  selector: {matchLabels: {apiserver: "true"}}
  template:
    metadata: {labels: {apiserver: "true"}}
    spec:
      priorityClassName: system-node-critical
      automountServiceAccountToken: false
      nodeSelector: {node-role.kubernetes.io/master: ""}
      tolerations:
      - {key: node-role.kubernetes.io/master, operator: Exists, effect: NoSchedule}
      - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 120}
      - {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute, tolerationSeconds: 120}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {apiserver: "true"}}}
      containers:
      - {name: %[3]s, image: etcd, imagePullPolicy: IfNotPresent, command: [/bin/bash, -ec], args: [%[4]q]}
      volumes:
      - {name: etcd-serving-ca, configMap: {name: etcd-serving-ca}}
      - {name: etcd-client, secret: {secretName: etcd-client}}
`

// wanted returns the Deployment of a namespace, and the ConfigMaps and Secret that its pods start with.
func wanted(namespace string, in Input) (*appsv1.Deployment, []runtime.Object, error) {
	files := []runtime.Object{
		&corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "etcd-serving-ca"}, Data: map[string]string{"ca-bundle.crt": in.Authorities}},
		&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "etcd-client"}, Type: corev1.SecretTypeTLS,
			Data: map[string][]byte{corev1.TLSCertKey: []byte(in.Certificate), corev1.TLSPrivateKeyKey: []byte(in.Key)}},
	}
	container, arguments := "openshift-apiserver", []string{"--config=/var/run/configmaps/config/config.yaml"}
	if namespace == OAuth {
		container, arguments = "oauth-apiserver", nil
		for _, server := range in.Servers {
			if strings.Contains(server, "[") {
				server = "'" + server + "'"
			}
			arguments = append(arguments, "--etcd-servers="+server)
		}
	} else {
		config, err := json.Marshal(map[string]any{
			"storageConfig": map[string]any{"urls": in.Servers}, "apiServerArguments": map[string]any{"etcd-servers": in.Servers},
		})
		if err != nil {
			return nil, nil, err
		}
		files = append(files, &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "config"}, Data: map[string]string{"config.yaml": string(config)}})
	}
	// Like the real ones, a pod goes on serving for a while after it was asked to stop.
	script := fmt.Sprintf(": %s start \\\n  %s\ntrap 'sleep 2; exit 0' TERM\nsleep infinity & wait", container, strings.Join(arguments, " \\\n  "))
	var d appsv1.Deployment
	if err := yaml.UnmarshalStrict(fmt.Appendf(nil, deployment, namespace, in.Masters, container, script), &d); err != nil {
		return nil, nil, err
	}
	template := &d.Spec.Template
	if namespace == OpenShift {
		config := corev1.ConfigMapVolumeSource{LocalObjectReference: corev1.LocalObjectReference{Name: "config"}}
		template.Spec.Volumes = append(template.Spec.Volumes, corev1.Volume{Name: "config", VolumeSource: corev1.VolumeSource{ConfigMap: &config}})
	}
	hashes, err := resourcehash.MultipleObjectHashStringMap(files...)
	if err != nil {
		return nil, nil, err
	}
	for key, hash := range hashes {
		metav1.SetMetaDataAnnotation(&template.ObjectMeta, "operator.openshift.io/dep-"+key, hash)
	}
	return &d, files, resourceapply.SetSpecHashAnnotation(&d.ObjectMeta, d.Spec)
}

// Sync is one pass of both operators.
func Sync(ctx context.Context, kube kubernetes.Interface, in Input) (err error) {
	for _, namespace := range Namespaces {
		if failed := syncOne(ctx, kube, namespace, in); failed != nil {
			err = errors.Join(err, fmt.Errorf("the API server in %s: %w", namespace, failed))
		}
	}
	return err
}

func syncOne(ctx context.Context, kube kubernetes.Interface, namespace string, in Input) error {
	want, files, err := wanted(namespace, in)
	if err != nil {
		return err
	}
	deployments := kube.AppsV1().Deployments(namespace)
	have, err := deployments.Get(ctx, name, metav1.GetOptions{})
	switch {
	case apierrors.IsNotFound(err):
		if err = applyBeside(ctx, kube, want, files); err == nil {
			_, err = deployments.Create(ctx, want, metav1.CreateOptions{})
		}
	case err != nil, metav1.HasAnnotation(have.ObjectMeta, Unmanaged):
	case metav1.HasAnnotation(have.ObjectMeta, corev1.LastAppliedConfigAnnotation):
		// A scenario plays this operator itself, and may bring a budget. A pod with two could never be evicted.
		if err = kube.PolicyV1().PodDisruptionBudgets(namespace).Delete(ctx, budget, metav1.DeleteOptions{}); apierrors.IsNotFound(err) {
			return nil
		}
	case have.Annotations[specHash] != want.Annotations[specHash]:
		metav1.SetMetaDataAnnotation(&have.ObjectMeta, specHash, want.Annotations[specHash])
		have.Spec = want.Spec
		if err = applyBeside(ctx, kube, want, files); err == nil {
			_, err = deployments.Update(ctx, have, metav1.UpdateOptions{})
		}
	}
	return err
}

// applyBeside writes the files of a Deployment, and its budget unless it has a single pod.
func applyBeside(ctx context.Context, kube kubernetes.Interface, d *appsv1.Deployment, files []runtime.Object) (err error) {
	recorder := events.NewInMemoryRecorder("lab", clock.RealClock{})
	for _, file := range files {
		switch file := file.(type) {
		case *corev1.ConfigMap:
			_, _, err = resourceapply.ApplyConfigMap(ctx, kube.CoreV1(), recorder, file)
		case *corev1.Secret:
			_, _, err = resourceapply.ApplySecret(ctx, kube.CoreV1(), recorder, file)
		}
		if err != nil {
			return err
		}
	}
	if *d.Spec.Replicas > 1 {
		_, _, err = resourceapply.ApplyPodDisruptionBudget(ctx, kube.PolicyV1(), recorder, &policyv1.PodDisruptionBudget{
			ObjectMeta: metav1.ObjectMeta{Namespace: d.Namespace, Name: budget},
			Spec: policyv1.PodDisruptionBudgetSpec{
				Selector: d.Spec.Selector, MaxUnavailable: new(intstr.FromInt32(1)), UnhealthyPodEvictionPolicy: new(policyv1.AlwaysAllow),
			},
		})
	}
	return err
}

// RolledOut reports whether each master has a running pod of both API servers.
func RolledOut(ctx context.Context, kube kubernetes.Interface) (bool, string) {
	for _, namespace := range Namespaces {
		d, err := kube.AppsV1().Deployments(namespace).Get(ctx, name, metav1.GetOptions{})
		if err != nil {
			return false, err.Error()
		}
		if d.Status.ObservedGeneration != d.Generation || d.Status.AvailableReplicas < *d.Spec.Replicas {
			return false, fmt.Sprintf("%d of %d pods in %s are available", d.Status.AvailableReplicas, *d.Spec.Replicas, namespace)
		}
	}
	return true, ""
}
