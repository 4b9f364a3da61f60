package manifests

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"

	"github.com/openshift/cluster-etcd-operator/bindata"
)

func TestTheImageHasWhatAReleaseAndTheInstallerLookFor(t *testing.T) {
	content, err := os.ReadFile(filepath.Join("..", "..", "Dockerfile"))
	if err != nil {
		t.Fatal(err)
	}
	text := string(content)
	image := text[strings.LastIndex(text, "\nFROM "):]
	for what, line := range map[string]string{
		"/usr/bin/cluster-etcd-operator": `(?m)^COPY --from=builder \S*/bin/cluster-etcd-operator .*/usr/bin/$`,
		"/usr/bin/etcd-member":           `(?m)^COPY --from=builder .*/bin/etcd-member /usr/bin/$`,
		"/usr/share/bootkube/manifests":  `(?m)^COPY bindata/etcd/bootstrap-pod.yaml /usr/share/bootkube/manifests/`,
		"/manifests":                     `(?m)^COPY manifests /manifests$`,
		"the label of an operator, without which a release ignores /manifests": `(?m)^LABEL (.*\\\n)*.*io\.openshift\.release\.operator=true`,
	} {
		if !regexp.MustCompile(line).MatchString(image) {
			t.Errorf("it lacks %s", what)
		}
	}
	// The installer runs /usr/bin/cluster-etcd-operator as root.
	for _, instruction := range []string{"USER", "ENTRYPOINT"} {
		if strings.Contains(image, "\n"+instruction+" ") {
			t.Errorf("with %s the installer cannot run `render`", instruction)
		}
	}
}

func TestOpenShiftsCIBuildsTheSameImageWithOurGo(t *testing.T) {
	read := func(name string) string {
		content, err := os.ReadFile(filepath.Join("..", "..", name))
		if err != nil {
			t.Fatal(err)
		}
		return string(content)
	}
	steps := func(name string) string {
		_, text, _ := strings.Cut(read(name), " AS builder\n")
		return regexp.MustCompile(`(?m)^FROM .*`).ReplaceAllString(text, "FROM")
	}
	if ours := steps("Dockerfile"); ours != steps("Dockerfile.ocp") || !strings.Contains(ours, "\nARG GOFIPS140=off\n") {
		t.Error("Dockerfile and Dockerfile.ocp differ in more than their base images, or cannot build for FIPS mode")
	}
	version := regexp.MustCompile(`(?m)^go (\d+\.\d+)`).FindStringSubmatch(read("go.mod"))[1]
	for _, name := range []string{"Dockerfile.ocp", ".ci-operator.yaml"} {
		if !strings.Contains(read(name), "golang-"+version+"-") {
			t.Errorf("%s names no builder with Go %s", name, version)
		}
	}
}

// The names of tags are those by which the installer and other operators ask a release for images.
func TestAReleaseKnowsBothImagesByTheirNames(t *testing.T) {
	content, err := os.ReadFile(filepath.Join("..", "..", "manifests", imageReferences))
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"cluster-etcd-operator", "etcd"} {
		if !strings.Contains(string(content), "- name: "+name+"\n") {
			t.Errorf("tag %s is missing", name)
		}
	}
}

// Prometheus, must-gather and people's scripts look for these.
func TestOthersFindMembersAndTheOperatorByTheirLabels(t *testing.T) {
	var member corev1.Pod
	content, err := bindata.Asset("etcd/pod.yaml")
	if err == nil {
		err = yaml.Unmarshal(content, &member)
	}
	if err != nil {
		t.Fatal(err)
	}
	if member.Labels["app"] != "etcd" || member.Spec.Containers[0].Name != "etcdctl" {
		t.Errorf("etcd's pod has labels %v and begins with container %s", member.Labels, member.Spec.Containers[0].Name)
	}
	if labels := operatorPod(t).Labels; labels["app"] != "etcd-operator" {
		t.Errorf("the operator's pod has labels %v", labels)
	}
	for _, s := range decoded[corev1.Service](t, "Service") {
		if s.Namespace+"/"+s.Name != "openshift-etcd/etcd" {
			continue
		}
		if s.Labels["k8s-app"] != "etcd" || !slices.ContainsFunc(s.Spec.Ports, func(p corev1.ServicePort) bool { return p.Name == "etcd-metrics" && p.Port == 9979 }) {
			t.Errorf("the Service of etcd has labels %v and ports %v", s.Labels, s.Spec.Ports)
		}
		return
	}
	t.Error("there is no Service of etcd")
}

// The monitoring stack chooses a ServiceMonitor by its label. In an upgrade, an object of another name would stay beside the former one.
func TestMonitoringFindsItsObjectsByTheirNames(t *testing.T) {
	profiles := map[string]string{}
	for _, monitor := range decoded[serviceMonitor](t, "ServiceMonitor") {
		profiles[monitor.Name] = monitor.Labels["monitoring.openshift.io/collection-profile"]
	}
	if profiles["etcd"] != "full" || profiles["etcd-minimal"] != "minimal" {
		t.Errorf("the ServiceMonitors have profiles %v", profiles)
	}
	if !slices.ContainsFunc(read(t), func(m manifest) bool { return m.Kind == "PrometheusRule" && m.Metadata.Name == "etcd-prometheus-rules" }) {
		t.Error("there is no PrometheusRule etcd-prometheus-rules")
	}
}
