package render

import (
	"cmp"
	"fmt"
	"net/netip"
	"os"
	"strconv"
	"strings"
	"unicode"

	configv1 "github.com/openshift/api/config/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

// input is what the installer's manifests say.
type input struct {
	infrastructure configv1.Infrastructure
	network        configv1.Network
	networks       networks
	// inPlace: this host is the only node, and keeps its member.
	inPlace bool
}

// installConfig is what matters here of install-config.yaml.
type installConfig struct {
	Networking struct {
		MachineNetwork []struct {
			CIDR string `json:"cidr"`
		} `json:"machineNetwork"`
		// MachineCIDR is what older installers write.
		MachineCIDR string `json:"machineCIDR"`
	} `json:"networking"`
	ControlPlane struct {
		Replicas *int64    `json:"replicas"`
		Fencing  *struct{} `json:"fencing"`
	} `json:"controlPlane"`
	FIPS             bool      `json:"fips"`
	BootstrapInPlace *struct{} `json:"bootstrapInPlace"`
	// Platform has one entry. Those with virtual addresses name them alike.
	Platform map[string]struct {
		APIVIP      string   `json:"apiVIP"`
		IngressVIP  string   `json:"ingressVIP"`
		DNSVIP      string   `json:"dnsVIP"`
		APIVIPs     []string `json:"apiVIPs"`
		IngressVIPs []string `json:"ingressVIPs"`
	} `json:"platform"`
}

const (
	installConfigKey = "install-config"
	// again is the remedy for what no person writes.
	again = "use the file that `openshift-install create manifests` wrote"
)

// read reads all manifests. An error names file, field and remedy.
func (o Options) read() (in input, err error) {
	if o.EtcdImage == "" || strings.ContainsFunc(o.EtcdImage, unicode.IsSpace) {
		return in, fmt.Errorf("--etcd-image is %q: set it to an image name", o.EtcdImage)
	}
	var clusterConfig corev1.ConfigMap
	if err := cmp.Or(
		manifest(o.Infrastructure, "Infrastructure", &in.infrastructure, &in.infrastructure.Kind),
		manifest(o.Network, "Network", &in.network, &in.network.Kind),
		manifest(o.ClusterConfig, "ConfigMap", &clusterConfig, &clusterConfig.Kind),
	); err != nil {
		return in, err
	}
	if in.infrastructure.Status.PlatformStatus == nil {
		return in, &facts.InputError{Object: o.Infrastructure, Field: "status.platformStatus", Problem: "is missing, and etcd's timeouts depend on it", Remedy: again}
	}
	if len(in.network.Spec.ServiceNetwork) == 0 {
		return in, &facts.InputError{Object: o.Network, Field: "spec.serviceNetwork", Problem: "is missing", Remedy: "set networking.serviceNetwork in install-config.yaml"}
	}
	if in.networks.service, err = prefix(o.Network, "spec.serviceNetwork[0]", in.network.Spec.ServiceNetwork[0]); err != nil {
		return in, err
	}
	// The cluster will have it there.
	in.network.Status.ServiceNetwork = in.network.Spec.ServiceNetwork

	text := clusterConfig.Data[installConfigKey]
	if text == "" {
		return in, &facts.InputError{Object: o.ClusterConfig, Field: "data." + installConfigKey, Problem: "is missing", Remedy: again}
	}
	var config installConfig
	if err := yaml.Unmarshal([]byte(text), &config); err != nil {
		return in, &facts.InputError{Object: o.ClusterConfig, Field: "data." + installConfigKey, Problem: "is not a valid install-config: " + err.Error(), Remedy: again}
	}
	if err := o.checkSupported(&in.infrastructure, &config); err != nil {
		return in, err
	}
	in.inPlace = config.BootstrapInPlace != nil && config.ControlPlane.Replicas != nil && *config.ControlPlane.Replicas == 1
	return in, in.networks.take(o.ClusterConfig, &config)
}

// take reads the networks and virtual addresses of hosts.
func (n *networks) take(file string, config *installConfig) error {
	type entry struct{ field, text string }
	var machine []entry
	for i, network := range config.Networking.MachineNetwork {
		machine = append(machine, entry{"networking.machineNetwork[" + strconv.Itoa(i) + "].cidr", network.CIDR})
	}
	if older := config.Networking.MachineCIDR; len(machine) == 0 && older != "" {
		machine = []entry{{"networking.machineCIDR", older}}
	}
	if len(machine) == 0 {
		return &facts.InputError{Object: file, Field: "networking.machineNetwork", Problem: "is missing", Remedy: "set it in install-config.yaml to the network of the hosts"}
	}
	for _, m := range machine {
		network, err := prefix(file, m.field, m.text)
		if err != nil {
			return err
		}
		n.machine = append(n.machine, network)
	}
	for name, platform := range config.Platform {
		for _, text := range append(append(platform.APIVIPs, platform.IngressVIPs...), platform.APIVIP, platform.IngressVIP, platform.DNSVIP) {
			if text == "" {
				continue
			}
			address, err := netip.ParseAddr(text)
			if err != nil {
				return &facts.InputError{Object: file, Field: "platform." + name, Value: text, Problem: "is not an IP address", Remedy: "write virtual addresses as in 10.0.0.5"}
			}
			n.virtual = append(n.virtual, address.Unmap())
		}
	}
	return nil
}

func prefix(file, field, text string) (netip.Prefix, error) {
	network, err := netip.ParsePrefix(text)
	if err != nil {
		return network, &facts.InputError{Object: file, Field: field, Value: text, Problem: "is not a network in CIDR notation", Remedy: "write it in install-config.yaml as in 10.0.0.0/16"}
	}
	return network, nil
}

// manifest reads a file with one object; kind is that of the object.
func manifest(file, want string, object any, kind *string) error {
	content, err := os.ReadFile(file)
	if err != nil {
		return fmt.Errorf("read %s: %w; %s", want, err, again)
	}
	if err := yaml.Unmarshal(content, object); err != nil {
		return fmt.Errorf("read %s from %s: %w; %s", want, file, err, again)
	}
	if *kind != want {
		return &facts.InputError{Object: file, Field: "kind", Value: *kind, Problem: "is not " + want, Remedy: again}
	}
	return nil
}
