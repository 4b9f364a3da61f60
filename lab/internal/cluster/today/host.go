package today

import (
	"bytes"
	_ "embed"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"text/template"

	"github.com/openshift/library-go/pkg/crypto"

	"github.com/openshift/cluster-etcd-operator/lab/internal/host/hostinit"
	"github.com/openshift/cluster-etcd-operator/lab/internal/host/hosts"
)

//go:embed pod.yaml
var podTemplate string

// scripts are on the hosts for people. That operator knows its own by the second line.
var scripts = map[string]string{
	"cluster-backup.sh":  "#!/usr/bin/env bash\n### Created by cluster-etcd-operator. DO NOT edit.\necho the script of the former operator\n",
	"cluster-restore.sh": "#!/usr/bin/env bash\n### Created by cluster-etcd-operator. DO NOT edit.\necho the script of the former operator\n",
	"etcd.env":           "export ETCD_IMAGE=\"etcd\"\n",
}

// Etcd is an etcd that was installed by that operator.
type Etcd struct {
	hosts []*hosts.Host
	pod   string
	// secrets are the certificates by the names of their Secrets, and members the names of those of members.
	secrets map[string]issued
	members []string
}

// New returns an etcd with a member on each host. It is nowhere yet.
func New(first []*hosts.Host) (*Etcd, error) {
	e := &Etcd{hosts: first, secrets: map[string]issued{}}
	var nodes []node
	for _, host := range first {
		nodes = append(nodes, node{host.Name, host.Address.String()})
	}
	var err error
	if e.pod, err = fillPod("etcd", nodes); err != nil {
		return nil, err
	}
	for _, a := range []struct {
		signer, client, user string
		kinds                []string
	}{
		{"etcd-signer", "etcd-client", "etcd-client", []string{"etcd-peer-", "etcd-serving-"}},
		{"etcd-metric-signer", "etcd-metric-client", "etcd-metric", []string{"etcd-serving-metrics-"}},
	} {
		var signer *crypto.CA
		if signer, e.secrets[a.signer], err = newSigner(a.signer); err != nil {
			return nil, err
		}
		if e.secrets[a.client], err = issueClient(signer, a.user); err != nil {
			return nil, err
		}
		for _, host := range first {
			for _, kind := range a.kinds {
				if e.secrets[kind+host.Name], err = issueMember(signer, host); err != nil {
					return nil, err
				}
				e.members = append(e.members, kind+host.Name)
			}
		}
	}
	return e, nil
}

// node is one of the control plane.
type node struct{ Name, Address string }

// fillPod returns that operator's pod, which names all nodes.
func fillPod(image string, nodes []node) (string, error) {
	parsed, err := template.New("pod").Funcs(template.FuncMap{"variable": variable, "image": func() string { return image }}).Parse(podTemplate)
	if err != nil {
		return "", fmt.Errorf("parse the pod of the former operator: %w", err)
	}
	var text bytes.Buffer
	if err := parsed.Execute(&text, nodes); err != nil {
		return "", fmt.Errorf("fill in the pod of the former operator: %w", err)
	}
	return text.String(), nil
}

// WriteClient writes what clients need: certificate and key as path.crt and path.key, and whom to trust.
func (e *Etcd) WriteClient(path, authority string) error {
	return errors.Join(e.secrets["etcd-client"].Write(path), os.WriteFile(authority, e.secrets["etcd-signer"].Certificate, 0o644))
}

// variable is how that operator writes a node's name in the names of variables.
func variable(node string) string { return strings.NewReplacer("-", "_", ".", "_").Replace(node) }

// Install gives a host what that operator's installer pods have left.
func (e *Etcd) Install(host *hosts.Host) error {
	const resources = "/etc/kubernetes/static-pod-resources/"
	number := strconv.Itoa(Revision)
	endpoints := map[string]string{}
	for _, h := range e.hosts {
		// It takes names in place of ids as long as etcd does not answer.
		endpoints[h.Name] = h.Address.String()
	}
	all := e.configMaps(endpoints)
	files := map[string]string{"/etc/kubernetes/manifests/etcd-pod.yaml": e.pod}
	for folder, configMaps := range map[string][]string{"etcd-pod-" + number: revisionedConfigMaps, "etcd-certs": hostConfigMaps} {
		for _, name := range configMaps {
			for key, text := range all[name] {
				files[resources+folder+"/configmaps/"+name+"/"+key] = text
			}
		}
		for key, text := range e.certificates() {
			files[resources+folder+"/secrets/"+allCertificates+"/"+key] = text
		}
	}
	for name, text := range scripts {
		if strings.HasSuffix(name, ".sh") {
			files[hostinit.LocalDir+"/bin/"+name] = text
		}
	}
	// Each text is filled in, keys as well.
	own := strings.NewReplacer("REVISION", number, "NODE_ENVVAR_NAME", variable(host.Name), "NODE_NAME", host.Name)
	return host.OnDisk(func(root string) error {
		for path, text := range files {
			path = filepath.Join(root, path)
			mode := os.FileMode(0o600)
			if strings.HasSuffix(path, ".sh") {
				mode = 0o755
			}
			if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o755), os.WriteFile(path, []byte(own.Replace(text)), mode)); err != nil {
				return fmt.Errorf("install the former operator's files on %s: %w", host.Name, err)
			}
		}
		return nil
	})
}
