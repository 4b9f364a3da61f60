package plane

import (
	"cmp"
	"fmt"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"time"

	"github.com/openshift/cluster-etcd-operator/lab/internal/cli/parts"
	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/apiserver"
	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/today"
	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/today/sidecar"
	"github.com/openshift/cluster-etcd-operator/lab/internal/host/hostinit"
	"github.com/openshift/cluster-etcd-operator/lab/internal/host/images"
)

// sharedDisk has backups count a host's disk as 10 GiB. They leave a fifth of it free, and
// the machine's disk may be fuller than that with other things.
const sharedDisk = "SHARED_DISK_GIB=10"

// releasedImage has the binaries of Options.Release.
const releasedImage = "released"

// firstImage is the operator's image that the cluster begins with.
func (p *Plane) firstImage() string {
	if p.options.Release != "" {
		return releasedImage
	}
	return "operator"
}

// etcdPrograms is the folder of etcd and its tools.
func (p *Plane) etcdPrograms() string { return cmp.Or(p.options.Etcd, p.options.Programs) }

// registry is the address from which hosts pull images.
func (p *Plane) registry() string { return net.JoinHostPort(p.networks()[0].Addr().String(), "5000") }

// serveImages runs the registry until the lab ends.
func (p *Plane) serveImages() error {
	all, err := p.images()
	if err != nil {
		return err
	}
	listener, err := net.Listen("tcp", p.registry())
	if err != nil {
		return fmt.Errorf("start the registry: %w", err)
	}
	server := &http.Server{Handler: images.Registry(all), ReadHeaderTimeout: time.Minute}
	go func() { p.fail(fmt.Errorf("registry: %w", server.Serve(listener))) }()
	stored := []string{"etcd", p.firstImage()}
	if p.options.APIServerPods {
		stored = append(stored, apiserver.Image)
	}
	return hostinit.RuntimeOf(p.options.Programs).FillStore(p.options.Reaper, p.imageStore(), p.registry(), stored...)
}

func (p *Plane) imageStore() string { return filepath.Join(p.temporary(), "images") }

// images returns those that pods can name.
func (p *Plane) images() (map[string]images.Image, error) {
	self, err := os.Executable()
	if err != nil {
		return nil, fmt.Errorf("find this program: %w", err)
	}
	labhost := filepath.Join(p.options.Programs, "labhost")
	base, err := images.Base(parts.BaseRoot(p.options.Programs), self, labhost)
	if err != nil {
		return nil, err
	}
	operator, err := parts.ImageFiles(p.options.Programs, p.options.Operator)
	if err != nil {
		return nil, err
	}
	operator["/usr/bin/"+memberProgram] = p.memberPath()
	etcd := func(folder string) map[string]string {
		files := map[string]string{"/usr/bin/" + sidecar.Discover: labhost}
		for _, name := range parts.EtcdPrograms {
			files["/usr/bin/"+name] = filepath.Join(folder, name)
		}
		return files
	}
	// With a second thread, each etcd spends much of the shared cores on waking it.
	etcdEnvironment := []string{sharedDisk, "GOMAXPROCS=1"}
	if !p.options.Fsync {
		// Writing to the disk is left to the kernel: faster, and safe against all that
		// the lab does to hosts, since their disk is the machine's.
		etcdEnvironment = append(etcdEnvironment, "ETCD_UNSAFE_NO_FSYNC=true")
	}
	all := map[string]images.Image{hostinit.SandboxImage: {Layers: []*images.Layer{base}, Command: []string{"sleep", "infinity"}}}
	type content struct {
		name        string
		files       map[string]string
		environment []string
	}
	contents := []content{
		{"operator", operator, []string{sharedDisk}},
		{"etcd", etcd(p.etcdPrograms()), etcdEnvironment},
		{"next-etcd", etcd(cmp.Or(p.options.NextEtcd, p.etcdPrograms())), etcdEnvironment},
		{today.Program, map[string]string{"/usr/bin/" + today.Program: self, "/usr/bin/" + sidecar.Operator: labhost}, nil},
		{apiserver.Image, map[string]string{"/usr/bin/kube-apiserver": filepath.Join(p.options.Programs, "kubernetes")}, []string{"GOGC=200"}},
	}
	if p.options.Release != "" {
		files := map[string]string{}
		for _, name := range []string{operatorProgram, memberProgram} {
			files["/usr/bin/"+name] = filepath.Join(p.options.Release, name)
		}
		contents = append(contents, content{releasedImage, files, nil})
	}
	for _, image := range contents {
		layer, err := images.NewLayer(image.files)
		if err != nil {
			return nil, err
		}
		all[image.name] = images.Image{Layers: []*images.Layer{base, layer}, Environment: image.environment}
	}
	return all, nil
}
