package targetconfig

import (
	"net/netip"
	"os"
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"
)

const (
	staticPods = "/etc/kubernetes/static-pod-resources"
	binaries   = staticPods + "/etcd-host/bin"
	backups    = "/var/lib/etcd-auto-backup"
)

// runByRoot are the directories of a host with what root runs: binaries, scripts, pod manifests and their revisions.
var runByRoot = []string{binaries, "/usr/local/bin", "/etc/kubernetes/manifests", staticPods + "/etcd-pod-REVISION"}

// offline are the containers that listen on no address that another machine can reach. All others count as servers.
var offline = []string{"pod.yaml/etcd-backup", "backup-pod.yaml/backup", "installer-pod.yaml/installer"}

// allPods returns the pods in bindata by their file names, the static ones as they are rendered.
func allPods(t *testing.T) map[string]*corev1.Pod {
	t.Helper()
	must := func(text string, err error) string {
		if err != nil {
			t.Fatal(err)
		}
		return text
	}
	settings, err := settingsFrom(cluster(), "image")
	must("", err)
	rendered := map[string]string{
		"pod.yaml":           must(Pod(settings)),
		"bootstrap-pod.yaml": must(FirstPod(cluster(), "image", First{"pod", "host", "member", netip.MustParseAddr("192.0.2.1")})),
	}
	const folder = "../../../bindata/etcd"
	entries, err := os.ReadDir(folder)
	must("", err)
	pods := map[string]*corev1.Pod{}
	for _, entry := range entries {
		text, known := rendered[entry.Name()]
		if !known {
			content, err := os.ReadFile(path.Join(folder, entry.Name()))
			text = must(string(content), err)
		}
		var pod corev1.Pod
		must("", yaml.Unmarshal([]byte(text), &pod))
		if pod.Kind == "Pod" {
			pods[entry.Name()] = &pod
		}
	}
	return pods
}

func within(inner, outer string) bool {
	return strings.HasPrefix(inner+"/", strings.TrimSuffix(outer, "/")+"/")
}

// access reports whether a container can read and write anything in a directory of the host. A mount hides what earlier
// mounts have at its path.
func access(pod *corev1.Pod, c *corev1.Container, directory string) (reads, writes bool) {
	for i, mount := range c.VolumeMounts {
		v := slices.IndexFunc(pod.Spec.Volumes, func(v corev1.Volume) bool { return v.Name == mount.Name && v.HostPath != nil })
		if v < 0 {
			continue
		}
		source := path.Join(pod.Spec.Volumes[v].HostPath.Path, mount.SubPath)
		seenAt := path.Join(mount.MountPath, strings.TrimPrefix(directory, source))
		hidden := slices.ContainsFunc(c.VolumeMounts[i+1:], func(m corev1.VolumeMount) bool { return m.MountPath == seenAt })
		if within(source, directory) || within(directory, source) && !hidden {
			reads, writes = true, writes || !mount.ReadOnly
		}
	}
	return reads, writes
}

func TestNoContainerThatAnswersTheNetworkWritesWhatRootRunsOrReadsBackups(t *testing.T) {
	var writers, readers []string
	for file, pod := range allPods(t) {
		for _, c := range slices.Concat(pod.Spec.InitContainers, pod.Spec.Containers) {
			name := file + "/" + c.Name
			// With a capability such as SYS_ADMIN or DAC_READ_SEARCH it could get around its mounts.
			s := c.SecurityContext
			if s == nil || s.Capabilities == nil || s.Privileged != nil && *s.Privileged || pod.Spec.HostPID ||
				!slices.Contains(s.Capabilities.Drop, "ALL") ||
				slices.ContainsFunc(s.Capabilities.Add, func(c corev1.Capability) bool { return c != "SYS_NICE" }) {
				t.Errorf("%s has privileges: %+v", name, s)
			}
			if slices.Contains(offline, name) && (len(c.Ports) > 0 || c.ReadinessProbe != nil || c.LivenessProbe != nil && c.LivenessProbe.Exec == nil) {
				t.Errorf("%s answers the network", name)
			}
			for _, directory := range runByRoot {
				_, writes := access(pod, &c, directory)
				if writes && !slices.Contains(offline, name) {
					t.Errorf("%s can write %s", name, directory)
				}
				if writes && directory == binaries {
					writers = append(writers, name)
				}
			}
			if reads, _ := access(pod, &c, backups); reads {
				readers = append(readers, name)
			}
		}
	}
	slices.Sort(writers)
	if diff := cmp.Diff([]string{"installer-pod.yaml/installer", "pod.yaml/etcd-backup"}, writers); diff != "" {
		t.Errorf("containers that write %s (-want +got):\n%s", binaries, diff)
	}
	// The backup pod gets its volume from the request.
	if diff := cmp.Diff([]string{"pod.yaml/etcd-backup"}, readers); diff != "" {
		t.Errorf("containers that read %s (-want +got):\n%s", backups, diff)
	}
}
