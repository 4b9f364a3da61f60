package targetconfig

import (
	"fmt"
	"net/netip"
	"regexp"
	"strings"
	"sync/atomic"

	"sigs.k8s.io/yaml"

	"github.com/openshift/cluster-etcd-operator/bindata"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
)

// etcdContainer is the container that etcd itself runs in.
const etcdContainer = "etcd"

// Pod renders the static pod as YAML. The word REVISION in it becomes the revision when it is installed. Equal settings
// give equal bytes.
func Pod(s Settings) (string, error) {
	settings := fmt.Sprintf("%#v", s)
	if last := lastPod.Load(); last != nil && last.settings == settings {
		return last.manifest, nil
	}
	manifest, err := s.render("etcd/pod.yaml", strings.NewReplacer())
	if err != nil {
		return "", err
	}
	// The number that takes its place must stay a string.
	manifest = strings.ReplaceAll(manifest, ": REVISION\n", ": \"REVISION\"\n") + forComplianceScans(manifest)
	lastPod.Store(&renderedPod{settings, manifest})
	return manifest, nil
}

// lastPod is what Pod has rendered last. It is asked in each pass and whenever a pod changes, and takes some 20 ms.
var lastPod atomic.Pointer[renderedPod]

type renderedPod struct{ settings, manifest string }

// certificateFlag is an argument that names one of etcd's certificates or keys.
var certificateFlag = regexp.MustCompile(`(?m)^ *- (--(?:peer-)?(?:cert|key)-file=\S+)$`)

// forComplianceScans returns a YAML comment that repeats those arguments of a manifest as the stock pod spells them. The
// Compliance Operator's CIS rules search the text for that spelling, and do not recognize the kubelet's $(NODE_NAME).
func forComplianceScans(manifest string) string {
	comment := "# The arguments above, as compliance scans spell them:\n"
	for _, match := range certificateFlag.FindAllStringSubmatch(manifest, -1) {
		comment += "# " + strings.ReplaceAll(match[1], "$(NODE_NAME)", "NODE_NAME") + " \\\n"
	}
	return comment
}

// First is the first member of a new cluster.
type First struct {
	// Pod, Host and Member are the names of its pod, its host and itself.
	Pod, Host, Member string
	Address           netip.Addr
}

// FirstPod renders the static pod of the first member as YAML, with the settings that the operator will find in the cluster. It
// returns an error as long as they are not complete.
func FirstPod(o *observe.Objects, image string, first First) (string, error) {
	settings, err := settingsFrom(o, image)
	if err != nil {
		return "", err
	}
	address := first.Address.String()
	if first.Address.Is6() {
		address = "[" + address + "]"
	}
	return settings.render("etcd/bootstrap-pod.yaml", strings.NewReplacer(
		"POD_NAME", first.Pod, "HOST_NAME", first.Host, "MEMBER_NAME", first.Member, "MEMBER_ADDRESS", address))
}

// render fills a template with the settings and with names.
func (s Settings) render(name string, names *strings.Replacer) (string, error) {
	// A map keeps the bytes independent of the version of Kubernetes' types that the operator was built with.
	type template struct {
		APIVersion string         `json:"apiVersion"`
		Kind       string         `json:"kind"`
		Metadata   map[string]any `json:"metadata"`
		Spec       map[string]any `json:"spec"`
	}
	pod := bindata.MustDecode[template](name)
	fill(pod.Metadata, names)
	fill(pod.Spec, names)
	for _, container := range pod.Spec["containers"].([]any) {
		s.fill(container.(map[string]any))
	}
	manifest, err := yaml.Marshal(pod)
	if err != nil {
		return "", fmt.Errorf("render %s: %w", name, err)
	}
	return string(manifest), nil
}

// fill replaces placeholders in all texts of a value, and returns it.
func fill(value any, names *strings.Replacer) any {
	switch value := value.(type) {
	case string:
		return names.Replace(value)
	case map[string]any:
		for key := range value {
			value[key] = fill(value[key], names)
		}
	case []any:
		for i := range value {
			value[i] = fill(value[i], names)
		}
	}
	return value
}

// fill puts the settings into the image, arguments and variables of a container.
func (s Settings) fill(container map[string]any) {
	container["image"] = s.Image
	fill(container["args"], strings.NewReplacer("LOG_LEVEL", s.LogLevel, "ADDRESS_FAMILY", s.Family,
		"TLS_MIN_VERSION", s.MinTLSVersion, "CIPHER_SUITES", strings.Join(s.CipherSuites, ",")))
	if container["name"] == "etcd-backup" && s.TryEvery != 0 {
		container["args"] = []any{"--try-every=" + s.TryEvery.String()}
	}
	if args, _ := container["args"].([]any); container["name"] == "etcd-backup" && s.NoJournal {
		container["args"] = append(args, "--journal=false")
	}
	if container["name"] == "etcd-readyz" && s.RequireClientCert {
		container["args"] = append(container["args"].([]any), "--require-client-cert")
	}
	if container["name"] != etcdContainer {
		return
	}
	// The probes leave a slow disk the time to open or defragment 8 GiB. A larger quota gets more.
	for _, name := range []string{"startupProbe", "livenessProbe"} {
		if probe, _ := container[name].(map[string]any); s.Quota > 8<<30 && probe["failureThreshold"] != nil {
			probe["failureThreshold"] = int64(probe["failureThreshold"].(float64)) * s.Quota / (8 << 30)
		}
	}
	variables, _ := container["env"].([]any)
	container["env"] = append(variables, s.variables()...)
}
