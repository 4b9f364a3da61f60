package hostinit

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"golang.org/x/sys/unix"

	"github.com/openshift/cluster-etcd-operator/lab/internal/host/process"
)

// StoreDir is where a host's containerd keeps its images.
const StoreDir = "/var/lib/containerd"

// The opt plugin would write to the machine's /opt, and the aufs plugin load a kernel module.
const storeSettings = `version = 2
root = %q
state = "/run/containerd"
disabled_plugins = ["io.containerd.grpc.v1.cri", "io.containerd.internal.v1.opt", "io.containerd.snapshotter.v1.aufs"]
`

// FillStore pulls images into a directory that CopyStore gives to hosts. A host then still pulls each image, but has its layers
// already: unpacking them on every host would take the shared cores for seconds. It runs in the lab's namespaces.
func (r Runtime) FillStore(reaper *process.Reaper, store, registry string, images ...string) error {
	config, logPath := store+".toml", store+".log"
	log, noLog := os.Create(logPath)
	if err := errors.Join(noLog, os.WriteFile(config, fmt.Appendf(nil, storeSettings, store), 0o644)); err != nil {
		return err
	}
	defer log.Close()
	start := func(program string, arguments ...string) (*process.Process, error) {
		command := exec.Command(r.Find(program), arguments...)
		command.Env, command.Stderr = r.Environment(), log
		return reaper.Start(command)
	}
	containerd, err := start("containerd", "--config="+config)
	if err != nil {
		return err
	}
	defer func() {
		_ = containerd.Signal(unix.SIGTERM)
		<-containerd.Done()
	}()
	awaitFile(RuntimeSocket, containerd.Done())
	for _, image := range images {
		pull, err := start("ctr", "--namespace=k8s.io", "images", "pull", "--plain-http", registry+"/library/"+image+":latest")
		if err != nil {
			return err
		}
		if pull.ExitCode() != 0 {
			return fmt.Errorf("containerd could not pull image %s; it needs overlayfs on the file system of %s:\n%s", image, store, process.Tail(logPath, 5))
		}
	}
	return nil
}

// CopyStore copies the databases of a store, and links all other files, which never change.
func CopyStore(store, target string) error {
	return filepath.WalkDir(store, func(path string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		to := target + strings.TrimPrefix(path, store)
		switch {
		case entry.IsDir():
			info, err := entry.Info()
			if err != nil {
				return err
			}
			return errors.Join(os.Mkdir(to, 0o700), os.Chmod(to, info.Mode()))
		case filepath.Ext(path) == ".db":
			content, err := os.ReadFile(path)
			return errors.Join(err, os.WriteFile(to, content, 0o600))
		}
		return os.Link(path, to)
	})
}
