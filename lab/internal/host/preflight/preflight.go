package preflight

import (
	"bufio"
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"net/netip"
	"os"
	"os/exec"
	"runtime"
	"strconv"
	"strings"

	"golang.org/x/sys/unix"

	"github.com/openshift/cluster-etcd-operator/lab/internal/host/hostinit"
	"github.com/openshift/cluster-etcd-operator/lab/internal/host/network"
)

// ProbeSubcommand is the argument with which this program must call Probe.
const ProbeSubcommand = "probe"

// What a lab needs, measured with some reserve.
const (
	baseMemory     = 700 << 20
	memoryPerHost  = 400 << 20
	diskPerHost    = 500 << 20
	bytesPerMegaby = 1 << 20
)

// Check returns what speaks against starting a lab with that many hosts in the
// existing folder work. services says that it has Services and NetworkPolicies.
func Check(hosts int, work, programs string, services bool) error {
	if runtime.GOOS != "linux" {
		return errors.New("the lab needs Linux")
	}
	tools := hostinit.RuntimeOf(programs)
	missing := tools.Check()
	if missing != nil || !services {
		tools = ""
	}
	return errors.Join(checkMemory(hosts), checkDisk(hosts, work), checkKernel(tools), missing)
}

func checkMemory(hosts int) error {
	available, err := availableMemory()
	if err != nil {
		return err
	}
	if needed := uint64(baseMemory + hosts*memoryPerHost); available < needed {
		return fmt.Errorf("too little memory: %d hosts need about %d MiB, %d MiB are available", hosts, needed/bytesPerMegaby, available/bytesPerMegaby)
	}
	return nil
}

func availableMemory() (uint64, error) {
	data, err := os.ReadFile("/proc/meminfo")
	if err != nil {
		return 0, fmt.Errorf("read memory: %w", err)
	}
	lines := bufio.NewScanner(bytes.NewReader(data))
	for lines.Scan() {
		fields := strings.Fields(lines.Text())
		if len(fields) == 3 && fields[0] == "MemAvailable:" {
			kib, err := strconv.ParseUint(fields[1], 10, 64)
			if err != nil {
				return 0, fmt.Errorf("read memory: %w", err)
			}
			return kib << 10, nil
		}
	}
	return 0, errors.New("read memory: the kernel does not say how much is available")
}

func checkDisk(hosts int, work string) error {
	var fs unix.Statfs_t
	if err := unix.Statfs(work, &fs); err != nil {
		return fmt.Errorf("read free space of %s: %w", work, err)
	}
	free := fs.Bavail * uint64(fs.Bsize)
	if needed := uint64(hosts * diskPerHost); free < needed {
		return fmt.Errorf("too little disk: %d hosts need about %d MiB, %s has %d MiB free", hosts, needed/bytesPerMegaby, work, free/bytesPerMegaby)
	}
	return nil
}

// checkKernel tries what the lab does, in namespaces that end right away.
func checkKernel(tools hostinit.Runtime) error {
	command := exec.Command("/proc/self/exe", ProbeSubcommand, string(tools))
	var output bytes.Buffer
	command.Stdout, command.Stderr = &output, &output
	if err := Start(command); err != nil {
		return err
	}
	if err := command.Wait(); err != nil {
		return errors.New(cmp.Or(strings.TrimSpace(output.String()), err.Error()))
	}
	return nil
}

// Probe runs in namespaces of its own and tries what the lab needs there. With the directory of a runtime, it tries nftables too.
func Probe(tools string) error {
	AwaitRoot()
	if err := unix.Mount("", "/", "", unix.MS_REC|unix.MS_PRIVATE, ""); err != nil {
		return fmt.Errorf("missing kernel feature: private mounts: %w", err)
	}
	if err := unix.Mount("proc", "/proc", "proc", unix.MS_NOSUID|unix.MS_NODEV|unix.MS_NOEXEC, ""); err != nil {
		return fmt.Errorf("missing kernel feature: a /proc of one's own (is this a container with parts of /proc hidden?): %w", err)
	}
	if err := network.SetUpBridge([]netip.Prefix{netip.MustParsePrefix("10.199.0.1/24")}); err != nil {
		return fmt.Errorf("missing kernel feature: network bridges (module bridge): %w", err)
	}
	cable, err := network.Connect("probe", os.Getpid(), netip.MustParseAddr("10.199.0.2"), 0)
	if err != nil {
		return fmt.Errorf("missing kernel feature: pairs of virtual interfaces (module veth): %w", err)
	}
	if err := cable.Remove(); err != nil || tools == "" {
		return err
	}
	return probeFilter(hostinit.Runtime(tools))
}

// probeRules have one of each expression that kube-proxy and the NetworkPolicies need a kernel module for.
const probeRules = `table ip probe {
	chain services {
		type nat hook output priority -100;
		fib daddr type local numgen random mod 2 == 0 dnat to 10.199.0.2
	}
	chain outward {
		type nat hook postrouting priority 100;
		masquerade
	}
	chain policies {
		type filter hook forward priority 0;
		ct state new reject
	}
}
table inet probe {
	chain policies {
		type filter hook forward priority 0;
	}
}`

func probeFilter(tools hostinit.Runtime) error {
	command := exec.Command(tools.Find("nft"), probeRules)
	command.Env = tools.Environment()
	if output, err := command.CombinedOutput(); err != nil {
		return fmt.Errorf("missing kernel feature: nftables with NAT and the inet family (modules nf_tables, nft_chain_nat, "+
			"nft_nat, nft_masq, nft_ct, nft_fib_ipv4, nft_numgen, nft_reject_ipv4): %w: %s", err, bytes.TrimSpace(output))
	}
	return nil
}
