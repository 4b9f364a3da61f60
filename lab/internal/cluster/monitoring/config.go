package monitoring

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"os/exec"
	"path"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/client-go/kubernetes"

	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/history"
)

// Address is where Prometheus answers inside a lab.
const Address = "127.0.0.1:9090"

// ConfigFile is the one that Prometheus is started with.
const ConfigFile = "prometheus.yaml"

// Program returns the path of Prometheus, or says why a lab has none.
func Program(withOperator bool) (program, absent string) {
	program, err := exec.LookPath("prometheus")
	switch {
	case err != nil:
		return "", "program prometheus is not on PATH"
	case !withOperator:
		return "", "Prometheus gets its certificate from the operator, and none runs"
	}
	return program, ""
}

// Write keeps a file below the folder of Prometheus. That folder stands for the root of its pod.
type Write func(name string, content []byte) error

func (write Write) json(name string, value any) error {
	data, err := json.Marshal(value)
	if err != nil {
		return fmt.Errorf("encode %s: %w", name, err)
	}
	return write(name, data)
}

// Configure writes ConfigFile and the rules. Of the monitors' settings it changes the interval
// alone: a whole replacement would fit between two of their scrapes.
func (m *Manifests) Configure(write Write) error {
	type fields = map[string]any
	var jobs []fields
	for _, monitor := range m.monitors {
		for _, e := range monitor.Spec.Endpoints {
			var relabelings []fields
			for _, r := range e.Relabelings {
				relabelings = append(relabelings, fields{
					"source_labels": r.SourceLabels, "target_label": r.TargetLabel, "action": cmp.Or(r.Action, "replace"),
				})
			}
			tls := e.TLSConfig
			jobs = append(jobs, fields{
				"job_name": monitor.job(e), "scheme": e.Scheme, "bearer_token_file": relative(e.BearerTokenFile),
				"tls_config": fields{
					"server_name": tls.ServerName, "ca_file": cmp.Or(relative(tls.CAFile), tls.CA.ConfigMap.file()),
					"cert_file": tls.Cert.Secret.file(), "key_file": tls.KeySecret.file(),
				},
				"file_sd_configs": []fields{{"files": []string{monitor.targetsFile(e)}}},
				"relabel_configs": relabelings,
			})
		}
	}
	every := history.ScrapeInterval.String()
	return errors.Join(write("rules.yaml", m.rules), write.json(ConfigFile, fields{
		"global": fields{"scrape_interval": every, "evaluation_interval": every}, "rule_files": []string{"rules.yaml"}, "scrape_configs": jobs,
	}))
}

func (m monitor) job(e endpoint) string { return m.Name + "-" + e.Port }

func (m monitor) targetsFile(e endpoint) string { return m.job(e) + ".json" }

func (k key) file() string { return path.Join(k.Name, k.Key) }

func relative(file string) string {
	if file == "" {
		return ""
	}
	return "." + file
}

// Follow writes the certificates and targets that the monitors ask for at the moment. What
// cannot be read stays as it was. The caller describes the operator, unless that is a pod.
func (m *Manifests) Follow(ctx context.Context, client kubernetes.Interface, operator corev1.Pod, write Write) error {
	var failures []error
	for _, monitor := range m.monitors {
		for _, e := range monitor.Spec.Endpoints {
			failures = append(failures, m.follow(ctx, client, operator, monitor, e, write))
		}
	}
	return errors.Join(failures...)
}

// cached has the API server answer without asking etcd.
const cached = "0"

func (m *Manifests) follow(ctx context.Context, client kubernetes.Interface, operator corev1.Pod, monitor monitor, e endpoint, write Write) error {
	// Before the targets: only new targets make Prometheus look again for a file that it missed.
	if err := e.mount(ctx, client, monitor.Namespace, write); err != nil {
		return fmt.Errorf("provide the certificates of ServiceMonitor %s: %w", monitor.Name, err)
	}
	targets := []map[string]any{}
	for _, service := range m.services {
		port := slices.IndexFunc(service.Spec.Ports, func(p corev1.ServicePort) bool { return p.Name == e.Port })
		if port < 0 || !slices.Contains(monitor.Spec.NamespaceSelector.MatchNames, service.Namespace) || !selects(monitor.Spec.Selector.MatchLabels, service.Labels) {
			continue
		}
		pods, err := client.CoreV1().Pods(service.Namespace).List(ctx, metav1.ListOptions{ResourceVersion: cached})
		if err != nil {
			return fmt.Errorf("find the targets of ServiceMonitor %s: %w", monitor.Name, err)
		}
		for _, pod := range append(pods.Items, operator) {
			if pod.Namespace != service.Namespace || pod.Status.PodIP == "" || !selects(service.Spec.Selector, pod.Labels) {
				continue
			}
			targets = append(targets, map[string]any{
				"targets": []string{net.JoinHostPort(pod.Status.PodIP, service.Spec.Ports[port].TargetPort.String())},
				"labels": map[string]string{
					"job": cmp.Or(service.Labels[monitor.Spec.JobLabel], service.Name), "namespace": pod.Namespace, "pod": pod.Name,
					"__meta_kubernetes_pod_node_name": pod.Spec.NodeName,
				},
			})
		}
	}
	return write.json(monitor.targetsFile(e), targets)
}

func selects(selector, all labels.Set) bool { return selector.AsSelector().Matches(all) }

func (e endpoint) mount(ctx context.Context, client kubernetes.Interface, namespace string, write Write) error {
	if k := e.TLSConfig.CA.ConfigMap; k.Name != "" {
		found, err := client.CoreV1().ConfigMaps(namespace).Get(ctx, k.Name, metav1.GetOptions{ResourceVersion: cached})
		if err != nil {
			return err
		}
		if err := write(k.file(), []byte(found.Data[k.Key])); err != nil {
			return err
		}
	}
	for _, k := range []key{e.TLSConfig.Cert.Secret, e.TLSConfig.KeySecret} {
		if k.Name == "" {
			continue
		}
		found, err := client.CoreV1().Secrets(namespace).Get(ctx, k.Name, metav1.GetOptions{ResourceVersion: cached})
		if err != nil {
			return err
		}
		if err := write(k.file(), found.Data[k.Key]); err != nil {
			return err
		}
	}
	return nil
}
