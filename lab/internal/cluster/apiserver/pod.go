package apiserver

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/netip"
	"os"
	"path/filepath"
	"regexp"
	"strconv"

	"github.com/openshift/cluster-etcd-operator/lab/internal/host/hostinit"
)

// Image has the API server's binary.
const Image = "kube-apiserver"

// Files of a revision, below RevisionDir.
const (
	ConfigFile        = "configmaps/config/config.yaml"
	EtcdAuthorityFile = "configmaps/etcd-serving-ca/ca-bundle.crt"
	// EtcdClientPair lacks the endings .crt and .key.
	EtcdClientPair = "secrets/etcd-client/tls"
	EncryptionFile = "secrets/encryption-config/encryption-config"
)

// Paths on a host.
const (
	Manifest     = hostinit.ManifestsDir + "/kube-apiserver-pod.yaml"
	resourcesDir = "/etc/kubernetes/static-pod-resources"
	certsDir     = resourcesDir + "/kube-apiserver-certs"
	logDir       = "/var/log/kube-apiserver"
	// CertsSecret has what all revisions share. Hosts have it below certsDir, as OpenShift's installer pods leave it.
	CertsSecret = "certificates"
)

// RevisionDir is where a host has the files of a revision.
func RevisionDir(revision int) string {
	return resourcesDir + "/kube-apiserver-pod-" + strconv.Itoa(revision)
}

var revisionDir = regexp.MustCompile(resourcesDir + `/kube-apiserver-pod-\d+`)

// InstalledDir returns the RevisionDir that the manifest on a host names; empty if there is none.
func InstalledDir(root string) string {
	// A host without a manifest has no revision.
	manifest, _ := os.ReadFile(filepath.Join(root, Manifest))
	return string(revisionDir.Find(manifest))
}

// Encryption is the format of an EncryptionConfiguration with one key, for the resources that OpenShift encrypts.
const Encryption = `{"kind":"EncryptionConfiguration","apiVersion":"apiserver.config.k8s.io/v1","resources":[
{"resources":["configmaps"],"providers":[{"aescbc":{"keys":[{"name":"1","secret":%[1]q}]}},{"identity":{}}]},
{"resources":["secrets"],"providers":[{"aescbc":{"keys":[{"name":"1","secret":%[1]q}]}},{"identity":{}}]}]}
`

// The liveness probe of OpenShift's pod excludes etcd, so it has no part in what the lab plays.
const pod = `apiVersion: v1
kind: Pod
metadata:
  name: kube-apiserver
  namespace: openshift-kube-apiserver
  labels: {apiserver: "true", revision: "%d"}
spec:
  hostNetwork: true
  priorityClassName: system-node-critical
  terminationGracePeriodSeconds: 10
  containers:
  - name: kube-apiserver
    image: ` + Image + `
    command: %s
    readinessProbe:
      httpGet: {scheme: HTTPS, port: %d, path: /readyz}
      periodSeconds: 2
      timeoutSeconds: 10
    volumeMounts:
    - {name: resource-dir, mountPath: ` + resourcesDir + `}
    - {name: cert-dir, mountPath: /etc/kubernetes/static-pod-certs}
    - {name: audit-dir, mountPath: ` + logDir + `}
  volumes:
  - {name: resource-dir, hostPath: {path: %s}}
  - {name: cert-dir, hostPath: {path: ` + certsDir + `}}
  - {name: audit-dir, hostPath: {path: ` + logDir + `}}
`

// WaitingPod returns the manifest of a revision in a lab that has one API server, beside the hosts.
func WaitingPod(revision int) []byte {
	return fmt.Appendf(nil, `apiVersion: v1
kind: Pod
metadata:
  name: kube-apiserver
  namespace: openshift-kube-apiserver
  labels: {apiserver: "true", revision: "%d"}
spec:
  hostNetwork: true
  containers:
  - {name: kube-apiserver, image: etcd, imagePullPolicy: IfNotPresent, command: [/bin/bash, -c, "trap 'exit 0' TERM; sleep infinity & wait"]}
  volumes:
  - {name: resource-dir, hostPath: {path: %s}}
`, revision, RevisionDir(revision))
}

// Pod returns the manifest of a revision. address is that of the load balancer.
func Pod(revision int, address netip.Addr, services []string) ([]byte, error) {
	command, err := json.Marshal(append(arguments(NewFiles("/etc/kubernetes/static-pod-certs/secrets/"+CertsSecret), address, Port, services, logDir),
		"--openshift-config="+resourcesDir+"/"+ConfigFile,
		"--etcd-cafile="+resourcesDir+"/"+EtcdAuthorityFile,
		"--etcd-certfile="+resourcesDir+"/"+EtcdClientPair+".crt",
		"--etcd-keyfile="+resourcesDir+"/"+EtcdClientPair+".key",
		"--etcd-prefix=kubernetes.io",
		"--encryption-provider-config="+resourcesDir+"/"+EncryptionFile,
		// The load balancer needs this time to notice that /readyz fails.
		"--shutdown-delay-duration=3s",
		"--shutdown-send-retry-after",
		"--endpoint-reconciler-type=none",
	))
	return fmt.Appendf(nil, pod, revision, command, Port, RevisionDir(revision)), err
}

// Certs returns the files of CertsSecret.
func Certs(files Files) []string {
	return []string{
		files.KubeAuthority(), files.TokenKey(), files.TokenPublicKey(),
		files.Serving() + ".crt", files.Serving() + ".key", files.KubeletClient() + ".crt", files.KubeletClient() + ".key",
	}
}

// Furnish gives the host with a root directory what all revisions share.
func Furnish(root string, files Files, audit Audit) error {
	return errors.Join(audit.Share(root), link(filepath.Join(root, certsDir, "secrets", CertsSecret), Certs(files)...))
}

// Share lets the API server on a host append to the one audit log, which outlasts the hosts.
func (a Audit) Share(root string) error {
	return link(filepath.Join(root, logDir), a.Path(), a.policy())
}

func link(directory string, paths ...string) error {
	if err := os.MkdirAll(directory, 0o700); err != nil {
		return err
	}
	for _, path := range paths {
		if err := os.Link(path, filepath.Join(directory, filepath.Base(path))); err != nil && !errors.Is(err, os.ErrExist) {
			return err
		}
	}
	return nil
}
