package hostinit

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/netip"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/sys/unix"

	"github.com/openshift/cluster-etcd-operator/lab/internal/host/network"
	"github.com/openshift/cluster-etcd-operator/lab/internal/host/process"
)

// PeerPort is where etcd's members listen for each other.
const PeerPort = 2380

// Run is the life of a host. It returns when the lab closes the socket or when
// the host cannot go on.
func Run() error {
	unix.CloseOnExec(ControlDescriptor)
	socket := os.NewFile(ControlDescriptor, "lab")
	messages := json.NewDecoder(socket)
	answers := json.NewEncoder(socket)

	var config Config
	if err := messages.Decode(&config); err != nil {
		return fmt.Errorf("read the host's description: %w", err)
	}
	if config.Protocol != Protocol() {
		return errors.Join(ErrProtocol, answers.Encode(answer(ErrProtocol)))
	}
	host, err := boot(config)
	if err := answers.Encode(answer(err)); err != nil {
		return fmt.Errorf("answer the lab: %w", err)
	}
	if err != nil {
		return err
	}
	for {
		var command Command
		err := messages.Decode(&command)
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return fmt.Errorf("read a message of the lab: %w", err)
		}
		if err := answers.Encode(answer(host.obey(command))); err != nil {
			return fmt.Errorf("answer the lab: %w", err)
		}
	}
}

func answer(err error) Answer {
	if err == nil {
		return Answer{Protocol: Protocol()}
	}
	return Answer{Protocol: Protocol(), Error: err.Error()}
}

func boot(config Config) (*host, error) {
	if err := unix.Sethostname([]byte(config.Name)); err != nil {
		return nil, fmt.Errorf("set host name: %w", err)
	}
	if err := prepareRoot(config.Root); err != nil {
		return nil, err
	}
	if err := mount(config.Programs, filepath.Join(config.Root, programsDir), true); err != nil {
		return nil, err
	}
	if config.Record != "" {
		if err := mount(config.Record, filepath.Join(config.Root, Record), false); err != nil {
			return nil, err
		}
	}
	if err := enterRoot(config.Root); err != nil {
		return nil, err
	}
	// Nothing of the machine's environment applies here, least of all its proxy.
	os.Clearenv()
	if err := os.Setenv("PATH", path); err != nil {
		return nil, fmt.Errorf("set search path: %w", err)
	}
	// Kubernetes makes pods' bind mounts visible in both directions.
	if err := unix.Mount("", "/", "", unix.MS_REC|unix.MS_SHARED, ""); err != nil {
		return nil, fmt.Errorf("make mounts shared: %w", err)
	}
	if err := network.SetUpGuest(config.Addresses, config.Gateways); err != nil {
		return nil, err
	}
	runtime := RuntimeOf(programsDir)
	if err := runtime.configure(config); err != nil {
		return nil, fmt.Errorf("configure the container runtime: %w", err)
	}
	reaper := process.NewReaper()
	containerd := &daemon{name: "containerd", reaper: reaper, command: func() *exec.Cmd {
		command := exec.Command(runtime.Find("containerd"), "--config="+containerdConfig)
		command.Env = runtime.Environment()
		return command
	}}
	host := &host{config: config}
	host.kubelet = &daemon{name: "kubelet", reaper: reaper, command: host.kubeletCommand, after: RuntimeSocket, wake: make(chan struct{}, 1)}
	go containerd.keep()
	go host.kubelet.keep()
	if config.Record != "" {
		// The lab writes the first filter when Services are set up.
		go (&daemon{name: "kube-proxy", reaper: reaper, command: runtime.proxyCommand, after: PacketFilter}).keep()
		go runtime.followPacketFilter(reaper)
	}
	return host, nil
}

type host struct {
	config  Config
	kubelet *daemon
}

func (h *host) obey(command Command) error {
	if addresses, found := strings.CutPrefix(string(command), addAddresses); found {
		return h.addAddresses(strings.Fields(addresses))
	}
	switch command {
	case StopKubelet:
		return h.kubelet.want(false)
	case StartKubelet:
		return h.kubelet.want(true)
	case CutPeers:
		return network.CutPort(h.config.Addresses, PeerPort)
	case JoinPeers:
		return network.JoinPort(h.config.Addresses, PeerPort)
	default:
		return fmt.Errorf("unknown command %q", command)
	}
}

func (h *host) addAddresses(words []string) error {
	var addresses []netip.Prefix
	for _, word := range words {
		address, err := netip.ParsePrefix(word)
		if err != nil {
			return err
		}
		addresses = append(addresses, address)
	}
	if err := errors.Join(network.AddAddresses(addresses), h.kubelet.want(false)); err != nil {
		return err
	}
	h.config.Addresses = addresses
	return h.kubelet.want(true)
}

func (h *host) kubeletCommand() *exec.Cmd {
	var labels []string
	for _, name := range slices.Sorted(maps.Keys(h.config.Labels)) {
		labels = append(labels, name+"="+h.config.Labels[name])
	}
	var addresses []string
	for _, address := range h.config.Addresses {
		addresses = append(addresses, address.Addr().String())
	}
	command := exec.Command(filepath.Join(programsDir, "kubernetes"), "kubelet",
		"--config="+KubeletConfig,
		"--root-dir="+kubeletDir,
		"--cert-dir="+kubeletDir+"/pki",
		"--hostname-override="+h.config.Name,
		"--node-ip="+strings.Join(addresses, ","),
		"--node-labels="+strings.Join(labels, ","),
	)
	if _, err := os.Stat(Kubeconfig); err == nil {
		// Without one, it runs the pods of its manifests and no others.
		command.Args = append(command.Args, "--kubeconfig="+Kubeconfig)
	}
	command.Env = append(os.Environ(), "GOGC=50")
	return command
}
