package hosts

import (
	"crypto/rand"
	"encoding/hex"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"time"

	"sigs.k8s.io/yaml"

	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/certs"
	"github.com/openshift/cluster-etcd-operator/lab/internal/host/hostinit"
)

const pkiDir = "/etc/kubernetes/pki"

// furnish fills the host's root folder with what an installed machine has.
func (h *Host) furnish(now time.Time) error {
	if _, err := os.Stat(h.folder); err == nil {
		return fmt.Errorf("folder %s exists already", h.folder)
	} else if !errors.Is(err, os.ErrNotExist) {
		return fmt.Errorf("look for the host's folder: %w", err)
	}
	if err := h.mountDataDisk(); err != nil {
		return err
	}
	machineID := make([]byte, 16)
	// Since Go 1.24 this does not fail.
	_, _ = rand.Read(machineID)
	files := map[string]string{
		"/etc/passwd":      "root:x:0:0:root:/root:/bin/sh\nnobody:x:65534:65534:nobody:/:/usr/sbin/nologin\n",
		"/etc/group":       "root:x:0:\nnobody:x:65534:\n",
		"/etc/hosts":       h.hostsFile(),
		"/etc/resolv.conf": "",
		"/etc/machine-id":  hex.EncodeToString(machineID) + "\n",
	}
	for path, text := range files {
		if err := h.write(path, []byte(text), 0o644); err != nil {
			return err
		}
	}
	for _, dir := range []string{hostinit.ManifestsDir, pkiDir, "/var/lib", "/var/log", "/run", "/root", "/tmp"} {
		if err := os.MkdirAll(filepath.Join(h.Root(), dir), 0o755); err != nil {
			return fmt.Errorf("make folder: %w", err)
		}
	}
	if err := hostinit.CopyStore(h.settings.Store, filepath.Join(h.Root(), hostinit.StoreDir)); err != nil {
		return fmt.Errorf("copy the images: %w", err)
	}
	return h.furnishKubelet(now)
}

func (h *Host) ips() []net.IP {
	var ips []net.IP
	for _, address := range h.Addresses {
		ips = append(ips, address.AsSlice())
	}
	return ips
}

func (h *Host) furnishKubelet(now time.Time) error {
	// One certificate for both directions: the kubelet serves with the one it
	// connects with.
	pair, err := h.settings.KubeAuthority.Issue(certs.Subject{
		CommonName:    "system:node:" + h.Name,
		Organizations: []string{"system:nodes"},
		DNSNames:      []string{h.Name},
		Addresses:     h.ips(),
	}, now)
	if err != nil {
		return err
	}
	pki := filepath.Join(h.Root(), pkiDir)
	if err := pair.Write(filepath.Join(pki, "kubelet")); err != nil {
		return err
	}
	if err := h.write(pkiDir+"/ca.crt", h.settings.KubeAuthority.Certificate, 0o644); err != nil {
		return err
	}
	// Relative references: the file is read under another root than it was
	// written under.
	kubeconfig, err := certs.Kubeconfig(h.settings.APIServer, "pki/ca.crt", "pki/kubelet.crt", "pki/kubelet.key")
	if err != nil {
		return err
	}
	if err := h.write(hostinit.Kubeconfig, kubeconfig, 0o600); err != nil {
		return err
	}
	config, err := yaml.Marshal(h.kubeletConfig())
	if err != nil {
		return fmt.Errorf("encode kubelet configuration: %w", err)
	}
	return h.write(hostinit.KubeletConfig, config, 0o644)
}

func (h *Host) kubeletConfig() map[string]any {
	gates := map[string]any{}
	if h.settings.UserNamespace {
		gates["KubeletInUserNamespace"] = true
	}
	socket := "unix://" + hostinit.RuntimeSocket
	return map[string]any{
		"apiVersion": "kubelet.config.k8s.io/v1beta1",
		"kind":       "KubeletConfiguration",
		// The kubelet of a host that a cluster begins on has no API server to ask.
		"authentication": map[string]any{
			"x509":      map[string]any{"clientCAFile": pkiDir + "/ca.crt"},
			"anonymous": map[string]any{"enabled": false}, "webhook": map[string]any{"enabled": false},
		},
		"authorization": map[string]any{"mode": "AlwaysAllow"},
		// Nothing below /sys/fs/cgroup belongs to a host of the lab.
		"failCgroupV1":                  false,
		"cgroupsPerQOS":                 false,
		"enforceNodeAllocatable":        []any{},
		"failSwapOn":                    false,
		"localStorageCapacityIsolation": false,
		"volumeStatsAggPeriod":          "-1s",
		"makeIPTablesUtilChains":        false,
		"syncFrequency":                 "10s",
		"fileCheckFrequency":            "2s",
		"staticPodPath":                 hostinit.ManifestsDir,
		"containerRuntimeEndpoint":      socket,
		"imageServiceEndpoint":          socket,
		// Nothing answers there. Without it, each pod gets a warning.
		"clusterDNS":                      []string{"172.30.0.10"},
		"resolvConf":                      "",
		"providerID":                      h.ProviderID(),
		"tlsCertFile":                     pkiDir + "/kubelet.crt",
		"tlsPrivateKeyFile":               pkiDir + "/kubelet.key",
		"featureGates":                    gates,
		"nodeStatusUpdateFrequency":       "4s",
		"nodeLeaseDurationSeconds":        16,
		"shutdownGracePeriod":             "0s",
		"shutdownGracePeriodCriticalPods": "0s",
	}
}

func (h *Host) write(path string, data []byte, mode os.FileMode) error {
	target := filepath.Join(h.Root(), path)
	if err := os.MkdirAll(filepath.Dir(target), 0o755); err != nil {
		return fmt.Errorf("write %s: %w", path, err)
	}
	if err := os.WriteFile(target, data, mode); err != nil {
		return fmt.Errorf("write %s: %w", path, err)
	}
	return nil
}
