package hostinit

import (
	"encoding/json"
	"fmt"
	"net/netip"
	"os"
	"path/filepath"
	"strings"

	"github.com/openshift/cluster-etcd-operator/lab/internal/host/network"
)

// SandboxImage is the image of the container that holds a pod's namespaces.
const SandboxImage = "pause"

// RuntimePackages are the packages that hosts need, by their names in Debian.
var RuntimePackages = []string{"containerd", "crun", "containernetworking-plugins", "nftables"}

// Runtime is the directory in which RuntimePackages may be unpacked. What it lacks is taken from the machine's /usr.
type Runtime string

// RuntimeOf returns the Runtime among the lab's programs.
func RuntimeOf(programs string) Runtime { return Runtime(filepath.Join(programs, "runtime")) }

// Find returns the path of a binary or CNI plugin, or an empty string.
func (r Runtime) Find(name string) string {
	for _, root := range []string{string(r), "/"} {
		for _, directory := range []string{"usr/bin", "usr/sbin", "usr/lib/cni", "usr/libexec/cni"} {
			if path := filepath.Join(root, directory, name); exists(path) {
				return path
			}
		}
	}
	return ""
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

// Check says which binaries are missing.
func (r Runtime) Check() error {
	var missing []string
	for _, name := range []string{"containerd", "containerd-shim-runc-v2", "ctr", "crun", "ptp", "host-local", "loopback", "nft"} {
		if r.Find(name) == "" {
			missing = append(missing, name)
		}
	}
	if len(missing) > 0 {
		return fmt.Errorf("the hosts' container runtime lacks %s; install the packages %s",
			strings.Join(missing, ", "), strings.Join(RuntimePackages, ", "))
	}
	return nil
}

// Environment has the variables with which the binaries find each other and their libraries.
func (r Runtime) Environment() []string {
	// A valid pattern gives no error.
	libraries, _ := filepath.Glob(string(r) + "/usr/lib/*-linux-*")
	more, _ := filepath.Glob(string(r) + "/lib/*-linux-*")
	return []string{
		"PATH=" + string(r) + "/usr/bin:" + string(r) + "/usr/sbin:" + path,
		"LD_LIBRARY_PATH=" + strings.Join(append(libraries, more...), ":"),
	}
}

const containerdConfig = "/etc/containerd/config.toml"

// containerdSettings leave cgroups, AppArmor and OOM scores alone: they belong to the machine. The aufs plugin would load
// a kernel module.
const containerdSettings = `version = 2
disabled_plugins = ["io.containerd.snapshotter.v1.aufs"]
[grpc]
address = %q
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = %q
disable_cgroup = true
disable_apparmor = true
disable_hugetlb_controller = true
restrict_oom_score_adj = true
[plugins."io.containerd.grpc.v1.cri".cni]
bin_dir = %q
[plugins."io.containerd.grpc.v1.cri".registry]
config_path = "/etc/containerd/certs.d"
[plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc]
runtime_type = "io.containerd.runc.v2"
[plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc.options]
BinaryName = "/etc/containerd/crun"
`

// configure writes the settings of containerd and of the pod network.
func (r Runtime) configure(config Config) error {
	pods, err := podNetwork(config.Addresses)
	if err != nil {
		return err
	}
	for path, content := range map[string]string{
		containerdConfig: fmt.Sprintf(containerdSettings, RuntimeSocket, SandboxImage+":1", filepath.Dir(r.Find("ptp"))),
		"/etc/containerd/certs.d/_default/hosts.toml": fmt.Sprintf("server = %q\n[host]\n", "http://"+config.Registry),
		"/etc/containerd/crun":                        "#!/bin/sh\nexec crun --cgroup-manager=disabled \"$@\"\n",
		"/etc/cni/net.d/pods.conflist":                string(pods),
	} {
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			return err
		}
		if err := os.WriteFile(path, []byte(content), 0o755); err != nil {
			return err
		}
	}
	return nil
}

func podNetwork(addresses []netip.Prefix) ([]byte, error) {
	var ranges, routes []any
	for _, address := range addresses {
		subnet := network.PodSubnet(address.Addr())
		ranges = append(ranges, []any{map[string]any{"subnet": subnet}})
		routes = append(routes, map[string]any{"dst": netip.PrefixFrom(subnet.Addr(), 0).Masked()})
	}
	return json.Marshal(map[string]any{"cniVersion": "0.4.0", "name": "pods", "plugins": []any{map[string]any{
		"type": "ptp", "ipam": map[string]any{"type": "host-local", "dataDir": "/run/cni-addresses", "ranges": ranges, "routes": routes},
	}}})
}
