package plane

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"

	operatorv1 "github.com/openshift/api/operator/v1"

	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/apiserver"
	"github.com/openshift/cluster-etcd-operator/lab/internal/host/hosts"
)

// files are what an API server has to reach etcd, by their names below the folder of a
// revision on a host.
func (i apiServerInput) files() map[string]string {
	return map[string]string{
		apiserver.EtcdAuthorityFile: i.authorities, apiserver.EtcdClientPair + ".crt": i.certificate, apiserver.EtcdClientPair + ".key": i.key,
	}
}

// etcdFiles are where the lab's API server has the same files.
func (p *Plane) etcdFiles() map[string]string {
	return apiServerInput{authorities: p.files.EtcdAuthority(), certificate: p.files.EtcdClient() + ".crt", key: p.files.EtcdClient() + ".key"}.files()
}

func (p *Plane) apiServerManifest(revision int) ([]byte, error) {
	if p.apiPods == nil {
		return apiserver.WaitingPod(revision), nil
	}
	return apiserver.Pod(revision, p.networks()[0].Addr(), p.services())
}

// placeFirstAPIServers gives every master revision 1, as an earlier installation has left it.
func (p *Plane) placeFirstAPIServers(input apiServerInput, encryption string) error {
	manifest, err := p.apiServerManifest(1)
	if err != nil {
		return err
	}
	files := input.files()
	files[apiserver.ConfigFile], files["kube-apiserver-pod.yaml"], files["new"] = input.config, string(manifest), string(manifest)
	if encryption != "" {
		files[apiserver.EncryptionFile] = encryption
	}
	for _, host := range p.masters() {
		err = errors.Join(err, p.furnishAPIServer(host.Name), host.OnDisk(func(root string) error {
			directory := filepath.Join(root, apiserver.RevisionDir(1))
			for name, content := range files {
				if err := writeBelow(filepath.Join(directory, name), []byte(content)); err != nil {
					return err
				}
			}
			return os.Rename(filepath.Join(directory, "new"), filepath.Join(root, apiserver.Manifest))
		}))
	}
	return err
}

// followAPIServers gives the lab the credentials of the newest revision that a node runs. If they differ, an API server beside
// the hosts restarts, as if it stood on that node. Its etcd is the gateway, which knows the members at once.
func (p *Plane) followAPIServers(ctx context.Context, statuses []operatorv1.NodeStatus) error {
	newest := p.apiFollowed
	for _, s := range statuses {
		newest = max(newest, min(int(s.CurrentRevision), len(p.apiRevisions)))
	}
	if newest == p.apiFollowed {
		return nil
	}
	files := p.apiRevisions[newest-1].files()
	if !maps.Equal(files, p.apiRevisions[max(p.apiFollowed, 1)-1].files()) {
		for name, content := range files {
			if err := replace(p.etcdFiles()[name], content); err != nil {
				return err
			}
		}
		if p.apiPods == nil {
			if err := p.exchangeAPIServer(ctx); err != nil {
				return fmt.Errorf("restart the API server with revision %d: %w", newest, err)
			}
		}
	}
	p.apiFollowed = newest
	return nil
}

// useFilesOfHost has the API server begin with the files of one host after the other, as
// if it stood there.
func (p *Plane) useFilesOfHost() error {
	on := slices.DeleteFunc(p.masters(), func(host *hosts.Host) bool {
		state, _ := host.Condition()
		return state == hosts.Off || apiserver.InstalledDir(host.Root()) == ""
	})
	if len(on) == 0 {
		return nil
	}
	p.apiTurn++
	return on[p.apiTurn%len(on)].OnDisk(func(root string) error {
		for name, path := range p.etcdFiles() {
			content, err := os.ReadFile(filepath.Join(root, apiserver.InstalledDir(root), name))
			if err != nil {
				return fmt.Errorf("read what an API server has on its host: %w", err)
			}
			if err := replace(path, string(content)); err != nil {
				return err
			}
		}
		return nil
	})
}

// replace writes a file that others may read meanwhile, if it changes.
func replace(path, content string) error {
	if now, err := os.ReadFile(path); err == nil && string(now) == content {
		return nil
	}
	if err := os.WriteFile(path+".new", []byte(content), 0o600); err != nil {
		return fmt.Errorf("replace %s: %w", path, err)
	}
	if err := os.Rename(path+".new", path); err != nil {
		return fmt.Errorf("replace %s: %w", path, err)
	}
	return nil
}
