package plane

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	operatorv1 "github.com/openshift/api/operator/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/certs"
	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/monitoring"
)

// servingCert is where the operator's pod has the certificate of its Service.
const servingCert = runDir + "/secrets/serving-cert/tls"

// followInterval is the time between two polls for the targets of Prometheus.
const followInterval = 2 * time.Second

// startMonitoring runs Prometheus, if the machine has it. The operator must start later, or
// it would restart for its new certificate.
func (p *Plane) startMonitoring(ctx context.Context) error {
	program, absent := monitoring.Program(p.options.Operator != "")
	if absent != "" {
		fmt.Println("the lab goes on without monitoring:", absent)
		return nil
	}
	manifests, err := monitoring.Read(filepath.Join(p.options.Programs, "manifests"))
	if err != nil {
		return err
	}
	folder := filepath.Join(p.temporary(), "prometheus")
	write := func(name string, content []byte) error {
		path := filepath.Join(folder, name)
		return errors.Join(os.MkdirAll(filepath.Dir(path), 0o700), replace(path, string(content)))
	}
	if err := errors.Join(manifests.Configure(write), p.introducePrometheus(ctx, write)); err != nil {
		return err
	}
	operator := corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Namespace: operatorNamespace, Name: "etcd-operator", Labels: map[string]string{"app": "etcd-operator"}},
	}
	go keep(ctx, "monitoring", followInterval, func(ctx context.Context) error {
		if !p.options.OperatorPod && operator.Status.PodIP == "" && p.revisionIsReported(ctx) {
			operator.Status.PodIP = "127.0.0.1"
		}
		return manifests.Follow(ctx, p.client, operator, write)
	})
	return p.start(&child{name: "prometheus", program: program, arguments: []string{
		"--config.file=" + filepath.Join(folder, monitoring.ConfigFile), "--storage.tsdb.path=" + filepath.Join(folder, "data"),
		"--web.listen-address=" + monitoring.Address,
	}}, p.fail)
}

// revisionIsReported reports whether the etcd resource says of some node that it runs a revision. Until
// then a new lab looks like a rollout, and alerts would wait for that during the whole scenario.
func (p *Plane) revisionIsReported(ctx context.Context) bool {
	var etcd operatorv1.Etcd
	object, err := p.dynamic.Resource(etcdResource).Get(ctx, "cluster", metav1.GetOptions{})
	return err == nil && runtime.DefaultUnstructuredConverter.FromUnstructured(object.Object, &etcd) == nil &&
		slices.ContainsFunc(etcd.Status.NodeStatuses, func(s operatorv1.NodeStatus) bool { return s.CurrentRevision > 0 })
}

// introducePrometheus gives Prometheus and the operator what their pods have to trust each other.
func (p *Plane) introducePrometheus(ctx context.Context, write monitoring.Write) error {
	pair, err := p.kubeAuthority.Issue(certs.Subject{CommonName: "metrics", DNSNames: []string{"metrics." + operatorNamespace + ".svc"}}, time.Now())
	if err != nil {
		return err
	}
	token, err := p.token(ctx, "openshift-monitoring", "prometheus-k8s")
	if err != nil {
		return err
	}
	// What the service CA operator does.
	if _, err := p.client.CoreV1().Secrets(operatorNamespace).Create(ctx, &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Name: "etcd-operator-serving-cert"},
		Data:       map[string][]byte{corev1.TLSCertKey: pair.Certificate, corev1.TLSPrivateKeyKey: pair.Key},
	}, metav1.CreateOptions{}); err != nil {
		return fmt.Errorf("create the operator's serving certificate: %w", err)
	}
	return errors.Join(
		writeBelow(servingCert+".crt", pair.Certificate), writeBelow(servingCert+".key", pair.Key),
		write("/etc/prometheus/configmaps/serving-certs-ca-bundle/service-ca.crt", p.kubeAuthority.Certificate),
		write("/var/run/secrets/kubernetes.io/serviceaccount/token", []byte(token)),
	)
}
