package installer

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/openshift/library-go/pkg/operator/resource/resourceread"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	corelisters "k8s.io/client-go/listers/core/v1"

	"github.com/openshift/cluster-etcd-operator/bindata"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/gate"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/rollout"
	"github.com/openshift/cluster-etcd-operator/pkg/host/install"
	"github.com/openshift/cluster-etcd-operator/pkg/host/start"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

const (
	// clusterAnnotation holds cluster.json of the host, filesAnnotation a digest of its certificates and bundles.
	clusterAnnotation = "etcd.openshift.io/cluster"
	filesAnnotation   = "etcd.openshift.io/host-files"
	// nodeAnnotation holds the UID of the Node that the pod was made for.
	nodeAnnotation = "etcd.openshift.io/node-uid"

	podConfigMap, bundles = "etcd-pod", "etcd-all-bundles"
	podKey                = "pod.yaml"
	// memberProgram runs in each etcd pod of this operator. The former one's pod names a file etcd-member.yaml.
	memberProgram = "/etcd-host/bin/etcd-member"
	hostResources = "/etc/kubernetes/static-pod-resources"
	secretMode    = int32(0o400)
)

// bundleKeys are the keys of ConfigMap etcd-all-bundles.
var bundleKeys = []string{"server-ca-bundle.crt", "metrics-ca-bundle.crt"}

// installer returns the pod that puts a revision on a node. First it tries that revision's etcd there (rule R13.6).
func (c *controller) installer(p *pass.Pass, w installerPod) (*corev1.Pod, error) {
	if string(w.Permit.Node()) != w.Node {
		w.Permit = gate.Permit{}
	}
	if err := pass.Permits(w.Permit, gate.Install, gate.NewAddress); err != nil {
		return nil, err
	}
	if c.isOfFormerOperator(int(w.Revision)) {
		return nil, fmt.Errorf("revision %d was created by the stock operator, and is not installed: node %s gets the next revision", w.Revision, w.Node)
	}
	pod, err := c.hostPod(p, w.Node)
	if err != nil {
		return nil, err
	}
	pod.Name = w.Name
	if w.Permit.Purpose() == gate.NewAddress {
		bringOnlyFiles(pod, w.Permit)
		return pod, nil
	}
	if w.Down {
		pod.Annotations[downAnnotation] = "true"
	}
	revision := strconv.Itoa(int(w.Revision))
	pod.Spec.Containers[0].Args = append(pod.Spec.Containers[0].Args, "--revision="+revision)
	pod.Spec.Containers[0].VolumeMounts = append(pod.Spec.Containers[0].VolumeMounts,
		corev1.VolumeMount{Name: "revision", MountPath: "/input/revision", ReadOnly: true})
	pod.Spec.Volumes = append(pod.Spec.Volumes,
		projected("revision",
			configMap(podConfigMap+"-"+revision, podConfigMap, podKey),
			configMap(bundles+"-"+revision, bundles, bundleKeys...)))
	if c.isProved(p, w) {
		// Only the smoke test needs ports of its own. Copying files need not wait for the pod network.
		pod.Spec.InitContainers, pod.Spec.HostNetwork = nil, true
		return pod, nil
	}
	runs, trial := rollout.VotersRun(facts.NewView(&p.Snapshot)), &pod.Spec.InitContainers[1]
	if len(missingLeaves(c.Secrets, w.Node)) == 0 {
		pod.Spec.Volumes = append(pod.Spec.Volumes, projected("leaves", leafFiles(w.Node)...))
	} else {
		tryWithHostCertificates(pod)
	}
	trial.Command = slices.Insert(trial.Command, len(trial.Command)-1, "--members-run="+runs.Oldest, "--member-behind="+runs.Behind,
		"--manifest="+hostResources+"/configmaps/"+podConfigMap+"/"+podKey)
	return pod, c.fillTrial(pod, revision)
}

// isProved reports whether a smoke test would protect nothing: the node has no etcd yet, and both the revision and this
// build work on other hosts (rule R13.6).
func (c *controller) isProved(p *pass.Pass, w installerPod) bool {
	view, name := facts.NewView(&p.Snapshot), facts.NodeName(w.Node)
	hosts, _ := view.MemberOn(name)
	runs := func(n *facts.Node) bool { return n.Etcd.Revision == int(w.Revision) && n.Etcd.Ready.Holds() }
	if node := view.Node(name); node == nil || !node.Etcd.Present.Fails() || !hosts.Fails() || !slices.ContainsFunc(view.SortedNodes, runs) {
		return false
	}
	pods, _ := c.AllPods.Pods(namespace).List(labels.Everything())
	return slices.ContainsFunc(pods, func(pod *corev1.Pod) bool { return bringsBinary(pod) && c.isOfThisBuild(pod) && hasSucceeded(pod) })
}

// tryWithHostCertificates lets the smoke test read the certificates that the host has, instead of those in Secrets.
func tryWithHostCertificates(pod *corev1.Pod) {
	trial := &pod.Spec.InitContainers[1]
	i := slices.IndexFunc(trial.VolumeMounts, func(m corev1.VolumeMount) bool { return m.Name == "leaves" })
	trial.VolumeMounts[i].MountPath = "/etc/kubernetes/static-pod-certs"
	trial.SecurityContext.SELinuxOptions = pod.Spec.Containers[0].SecurityContext.SELinuxOptions
	pod.Spec.Volumes = append(pod.Spec.Volumes, hostDirectory("leaves", hostResources+"/etcd-certs"))
}

// isOfFormerOperator reports whether a revision was made by the operator that OpenShift ships today.
func (c *controller) isOfFormerOperator(revision int) bool {
	source, err := c.ConfigMaps.ConfigMaps(namespace).Get(podConfigMap + "-" + strconv.Itoa(revision))
	return err == nil && !strings.Contains(source.Data[podKey], memberProgram)
}

// fillTrial gives the trial what container etcd of that revision has: its image, arguments and variables.
func (c *controller) fillTrial(pod *corev1.Pod, revision string) error {
	name := podConfigMap + "-" + revision
	source, err := c.ConfigMaps.ConfigMaps(namespace).Get(name)
	if err != nil {
		return fmt.Errorf("read ConfigMap %s: %w", name, err)
	}
	installed, err := resourceread.ReadPodV1([]byte(source.Data[podKey]))
	if err != nil {
		return fmt.Errorf("read key %s of ConfigMap %s: %w", podKey, name, err)
	}
	etcd := facts.Find(installed.Spec.Containers, func(c corev1.Container) bool { return c.Name == "etcd" })
	if etcd == nil {
		return fmt.Errorf("read key %s of ConfigMap %s: it has no etcd container", podKey, name)
	}
	trial := &pod.Spec.InitContainers[1]
	trial.Image, trial.Env = etcd.Image, etcd.Env
	trial.Args = etcd.Args[slices.Index(etcd.Args, "--")+1:]
	pod.Spec.InitContainers[0].Image = c.OperatorImage
	return nil
}

var podTemplate = sync.OnceValue(func() *corev1.Pod { return bindata.MustDecode[corev1.Pod]("etcd/installer-pod.yaml") })

// hostPod returns the pod that brings what has no revision to a node. It brings what the operator has, and the host keeps its own
// copy of the rest: the member list may be unknown, or a Secret missing, for want of what this pod brings (rule R13.10).
func (c *controller) hostPod(p *pass.Pass, node string) (*corev1.Pod, error) {
	cluster, err := clusterFile(p)
	if err != nil {
		return nil, err
	}
	files, err := c.digest(node)
	if err != nil {
		return nil, err
	}
	pod := podTemplate().DeepCopy()
	pod.Annotations[filesAnnotation], pod.Annotations[nodeAnnotation] = files, nodeUID(p, node)
	pod.Spec.NodeName = node
	container := &pod.Spec.Containers[0]
	container.Image = c.OperatorImage
	container.Args = append(container.Args, "--node="+node)
	sources := []corev1.VolumeProjection{configMap(bundles, "configmaps/"+bundles, bundleKeys...)}
	if cluster != "" {
		pod.Annotations[clusterAnnotation] = cluster
		sources = append(sources, corev1.VolumeProjection{DownwardAPI: &corev1.DownwardAPIProjection{
			Items: []corev1.DownwardAPIVolumeFile{{
				Path:     "cluster/" + start.ClusterFile,
				FieldRef: &corev1.ObjectFieldSelector{FieldPath: "metadata.annotations['" + clusterAnnotation + "']"},
			}},
		}})
	}
	missing := missingLeaves(c.Secrets, node)
	for _, leaf := range install.Leaves {
		if slices.Contains(missing, leaf.Kind) {
			container.Args = append(container.Args, "--keep-certificate="+leaf.Kind)
			continue
		}
		sources = append(sources, secret(leaf.Kind+"-"+node, "secrets/"+leaf.Kind+"/tls.crt", "secrets/"+leaf.Kind+"/tls.key"))
	}
	pod.Spec.Volumes = append(pod.Spec.Volumes, projected("host", sources...))
	c.addOffsite(pod)
	return pod, nil
}

// clusterFile is what a member without data starts with; empty while the members are not known.
func clusterFile(p *pass.Pass) (string, error) {
	cluster := start.Cluster{ID: clusterID(p)}
	cluster.Arbiters = arbiters(&p.Snapshot)
	for _, m := range p.Etcd.Members {
		if !m.Learner {
			cluster.Endpoints = append(cluster.Endpoints, m.ClientURLs...)
		}
	}
	if cluster.ID == "" || len(cluster.Endpoints) == 0 {
		return "", nil
	}
	slices.Sort(cluster.Endpoints)
	content, err := json.Marshal(cluster)
	return string(content), err
}

// arbiters returns the names of the arbiter nodes, in order.
func arbiters(s *facts.Snapshot) (names []string) {
	for _, node := range s.Nodes {
		if node.Arbiter {
			names = append(names, string(node.Name))
		}
	}
	slices.Sort(names)
	return names
}

// AddFacts adds to a Snapshot that a node without its certificates is not fit for an install. A host that has run etcd has its
// own, and needs no Secret.
func AddFacts(s *facts.Snapshot, cached corelisters.SecretLister) {
	for i := range s.NodeStatuses {
		n := &s.NodeStatuses[i]
		n.Unfit = n.Unfit || n.Current == 0 && len(missingLeaves(cached, string(n.Node))) > 0
	}
}

// missingLeaves returns the kinds of certificates for which a node has no Secret, as far as a cache knows. A pod that mounts such
// a Secret would never start.
func missingLeaves(cached corelisters.SecretLister, node string) (kinds []string) {
	for _, leaf := range install.Leaves {
		if _, err := cached.Secrets(namespace).Get(leaf.Kind + "-" + node); err != nil {
			kinds = append(kinds, leaf.Kind)
		}
	}
	return kinds
}

// digest identifies the state of a node's files.
func (c *controller) digest(node string) (string, error) {
	sum := sha256.New()
	for _, leaf := range install.Leaves {
		// The only error of a cache is that it lacks the object.
		if pair, err := c.Secrets.Secrets(namespace).Get(leaf.Kind + "-" + node); err == nil {
			fmt.Fprintf(sum, "%s\n%s\n", leaf.Kind, pair.Data[corev1.TLSCertKey])
		}
	}
	trusted, err := c.ConfigMaps.ConfigMaps(namespace).Get(bundles)
	if err != nil {
		return "", fmt.Errorf("read ConfigMap %s: %w", bundles, err)
	}
	for _, key := range bundleKeys {
		fmt.Fprintf(sum, "%s\n%s\n", key, trusted.Data[key])
	}
	return hex.EncodeToString(sum.Sum(nil)[:8]), nil
}

func leafFiles(node string) []corev1.VolumeProjection {
	var all []corev1.VolumeProjection
	for _, leaf := range install.Leaves {
		name := leaf.Kind + "-" + node
		all = append(all, secret(name, name+".crt", name+".key"))
	}
	return all
}

func secret(name, certificate, key string) corev1.VolumeProjection {
	return corev1.VolumeProjection{Secret: &corev1.SecretProjection{
		LocalObjectReference: corev1.LocalObjectReference{Name: name},
		Items:                []corev1.KeyToPath{{Key: corev1.TLSCertKey, Path: certificate}, {Key: corev1.TLSPrivateKeyKey, Path: key}},
	}}
}

func configMap(name, folder string, keys ...string) corev1.VolumeProjection {
	source := &corev1.ConfigMapProjection{LocalObjectReference: corev1.LocalObjectReference{Name: name}}
	for _, key := range keys {
		source.Items = append(source.Items, corev1.KeyToPath{Key: key, Path: folder + "/" + key})
	}
	return corev1.VolumeProjection{ConfigMap: source}
}

func projected(name string, sources ...corev1.VolumeProjection) corev1.Volume {
	return corev1.Volume{Name: name, VolumeSource: corev1.VolumeSource{Projected: &corev1.ProjectedVolumeSource{Sources: sources, DefaultMode: new(secretMode)}}}
}

func hostDirectory(name, path string) corev1.Volume {
	source := &corev1.HostPathVolumeSource{Path: path, Type: new(corev1.HostPathDirectory)}
	return corev1.Volume{Name: name, VolumeSource: corev1.VolumeSource{HostPath: source}}
}
