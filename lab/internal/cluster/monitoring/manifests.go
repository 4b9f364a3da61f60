package monitoring

import (
	"encoding/json"
	"fmt"
	"regexp"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/payload"
	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/history"
)

// Manifests are those of the operator that are about monitoring.
type Manifests struct {
	monitors []monitor
	services []corev1.Service
	// rules and dashboard are JSON.
	rules, dashboard []byte
}

// monitor has the settings of a ServiceMonitor that the lab can follow. Any other is an error.
type monitor struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata"`
	Spec              struct {
		NamespaceSelector struct{ MatchNames []string }
		Selector          struct{ MatchLabels map[string]string }
		JobLabel          string
		Endpoints         []endpoint
	}
}

type endpoint struct {
	Port, Scheme, Interval, BearerTokenFile string
	TLSConfig                               struct {
		CAFile, ServerName string
		CA                 struct{ ConfigMap key }
		Cert               struct{ Secret key }
		KeySecret          key
	}
	Relabelings []struct {
		SourceLabels []string
		TargetLabel  string
		Action       string
	}
}

// key is one of a Secret or a ConfigMap.
type key struct{ Name, Key string }

// Read reads a folder of manifests, for a cluster that collects all metrics.
func Read(folder string) (*Manifests, error) {
	objects, err := payload.ReadFolder(folder)
	if err != nil {
		return nil, err
	}
	m := &Manifests{}
	for _, object := range objects {
		switch kind, labels := object.GetKind(), object.GetLabels(); {
		case kind == "ServiceMonitor" && labels["monitoring.openshift.io/collection-profile"] != "minimal":
			m.monitors, err = appendDecoded(m.monitors, object)
		case kind == "Service":
			m.services, err = appendDecoded(m.services, object)
		case kind == "PrometheusRule":
			m.rules, err = json.Marshal(object.Object["spec"])
		case labels["console.openshift.io/dashboard"] == "true":
			var text string
			text, _, err = unstructured.NestedString(object.Object, "data", "etcd.json")
			m.dashboard = []byte(text)
		}
		if err != nil {
			return nil, fmt.Errorf("read %s %s: %w", object.GetKind(), object.GetName(), err)
		}
	}
	return m, nil
}

func appendDecoded[T any](list []T, object *unstructured.Unstructured) ([]T, error) {
	data, err := object.MarshalJSON()
	if err != nil {
		return nil, err
	}
	var decoded T
	err = yaml.UnmarshalStrict(data, &decoded)
	return append(list, decoded), err
}

func (m *Manifests) rows() ([]history.Row, error) {
	var dashboard struct{ Rows []history.Row }
	if err := json.Unmarshal(m.dashboard, &dashboard); err != nil {
		return nil, fmt.Errorf("read the dashboard: %w", err)
	}
	return dashboard.Rows, nil
}

var metricName = regexp.MustCompile(`\b(openshift_etcd|etcd|grpc_server|process)[_:]\w[\w:]*`)

// metrics are the names that rules and panels use.
func (m *Manifests) metrics() []string {
	names := append(metricName.FindAllString(string(m.rules)+string(m.dashboard), -1), "up")
	slices.Sort(names)
	return slices.Compact(names)
}
