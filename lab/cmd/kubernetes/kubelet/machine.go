//go:build kubernetes

package kubelet

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"time"

	cadvisorapi "github.com/google/cadvisor/info/v1"
	cadvisorapiv2 "github.com/google/cadvisor/info/v2"
	"golang.org/x/sys/unix"
	"k8s.io/kubernetes/pkg/kubelet/cadvisor"
)

// machine answers for cadvisor with the capacity of the machine that the lab
// runs on. Hosts share it; nothing is measured per container.
type machine struct {
	info cadvisorapi.MachineInfo
	root string
}

var _ cadvisor.Interface = (*machine)(nil)

// readMachine reads the capacity; root is a folder on the file system whose
// size counts as the host's.
func readMachine(root string) (*machine, error) {
	var system unix.Sysinfo_t
	if err := unix.Sysinfo(&system); err != nil {
		return nil, fmt.Errorf("read memory size: %w", err)
	}
	// The kubelet puts these into the Node and waits until they are there.
	bootID, err := os.ReadFile("/proc/sys/kernel/random/boot_id")
	if err != nil {
		return nil, fmt.Errorf("read boot id: %w", err)
	}
	machineID, err := os.ReadFile("/etc/machine-id")
	if err != nil {
		return nil, fmt.Errorf("read machine id: %w", err)
	}
	return &machine{
		root: root,
		info: cadvisorapi.MachineInfo{
			NumCores:         runtime.NumCPU(),
			NumPhysicalCores: runtime.NumCPU(),
			NumSockets:       1,
			MemoryCapacity:   system.Totalram * uint64(system.Unit),
			MachineID:        strings.TrimSpace(string(machineID)),
			SystemUUID:       strings.TrimSpace(string(machineID)),
			BootID:           strings.TrimSpace(string(bootID)),
		},
	}, nil
}

func (m *machine) Start() error { return nil }

func (m *machine) MachineInfo() (*cadvisorapi.MachineInfo, error) {
	info := m.info
	return &info, nil
}

func (m *machine) VersionInfo() (*cadvisorapi.VersionInfo, error) {
	var name unix.Utsname
	if err := unix.Uname(&name); err != nil {
		return nil, fmt.Errorf("read kernel version: %w", err)
	}
	return &cadvisorapi.VersionInfo{
		KernelVersion:      unix.ByteSliceToString(name.Release[:]),
		ContainerOsVersion: "lab host",
	}, nil
}

// ContainerInfoV2 reports the root cgroup alone, which the kubelet's eviction needs: it has the machine's use of memory.
func (m *machine) ContainerInfoV2(name string, _ cadvisorapiv2.RequestOptions) (map[string]cadvisorapiv2.ContainerInfo, error) {
	text, err := os.ReadFile("/proc/meminfo")
	if err != nil {
		return nil, err
	}
	var available uint64
	_, rest, _ := strings.Cut(string(text), "MemAvailable:")
	if _, err := fmt.Sscan(rest, &available); err != nil {
		return nil, fmt.Errorf("read the available memory: %w", err)
	}
	used := m.info.MemoryCapacity - available<<10
	return map[string]cadvisorapiv2.ContainerInfo{name: {
		Spec:  cadvisorapiv2.ContainerSpec{HasMemory: true, Memory: cadvisorapiv2.MemorySpec{Limit: m.info.MemoryCapacity}},
		Stats: []*cadvisorapiv2.ContainerStats{{Timestamp: time.Now(), Memory: &cadvisorapi.MemoryStats{Usage: used, WorkingSet: used}}},
	}}, nil
}

func (m *machine) GetRequestedContainersInfo(string, cadvisorapiv2.RequestOptions) (map[string]*cadvisorapi.ContainerInfo, error) {
	return map[string]*cadvisorapi.ContainerInfo{}, nil
}

func (m *machine) ImagesFsInfo(context.Context) (cadvisorapiv2.FsInfo, error) {
	return m.GetDirFsInfo(m.root)
}

func (m *machine) ContainerFsInfo(context.Context) (cadvisorapiv2.FsInfo, error) {
	return m.GetDirFsInfo(m.root)
}

func (m *machine) RootFsInfo() (cadvisorapiv2.FsInfo, error) {
	return m.GetDirFsInfo(m.root)
}

// diskSize is what a host's disk counts as. The machine's disk may be nearly full of other things.
const diskSize = 10 << 30

// GetDirFsInfo counts the sizes of the host's data, backups and logs. So a sparse file is enough to fill the disk.
func (m *machine) GetDirFsInfo(path string) (cadvisorapiv2.FsInfo, error) {
	var used uint64
	// A valid pattern gives no error.
	directories, _ := filepath.Glob("/var/lib/etcd*")
	for _, directory := range append(directories, "/var/log") {
		// Files come and go meanwhile.
		_ = filepath.Walk(directory, func(_ string, info os.FileInfo, err error) error {
			if err == nil {
				used = min(diskSize, used+uint64(info.Size()))
			}
			return nil
		})
	}
	return cadvisorapiv2.FsInfo{Timestamp: time.Now(), Mountpoint: path, Capacity: diskSize, Available: diskSize - used, Usage: used}, nil
}
