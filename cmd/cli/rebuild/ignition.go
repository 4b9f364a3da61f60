package rebuild

import (
	"net/url"
	"path/filepath"
	"strings"

	clientcmd "k8s.io/client-go/tools/clientcmd/api/v1"
	"sigs.k8s.io/yaml"

	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
)

const (
	machineConfigGroup     = ".machineconfiguration.openshift.io"
	machineConfigNamespace = "openshift-machine-config-operator"
)

var (
	masterPool       = keyspace.Key{Type: "machineconfigpools" + machineConfigGroup, Name: "master"}
	controllerConfig = keyspace.Key{Type: "controllerconfigs" + machineConfigGroup, Name: "machine-config-controller"}
	configServer     = keyspace.Key{Type: "daemonsets", Namespace: machineConfigNamespace, Name: "machine-config-server"}
	configServerTLS  = keyspace.Key{Type: "secrets", Namespace: machineConfigNamespace, Name: "machine-config-server-tls"}
	bootstrapToken   = keyspace.Key{Type: "secrets", Namespace: machineConfigNamespace, Name: "node-bootstrapper-token"}
	pullSecret       = keyspace.Key{Type: "secrets", Namespace: "openshift-config", Name: "pull-secret"}
	infrastructure   = keyspace.Key{Type: "infrastructures.config.openshift.io", Name: "cluster"}
)

func isForIgnition(k keyspace.Key) bool {
	switch k {
	case masterPool, controllerConfig, configServer, configServerTLS, bootstrapToken, pullSecret, infrastructure:
		return true
	}
	return k.Type == "machineconfigs"+machineConfigGroup && strings.HasPrefix(k.Name, "rendered-master-")
}

// takeIgnition collects what `machine-config-server bootstrap` reads. It takes all of it or nothing.
func (p *Parts) takeIgnition(s snapshot) {
	asYAML := func(k keyspace.Key) (text []byte) {
		if object := s.object(k); object != nil {
			// What was decoded can be encoded.
			text, _ = yaml.Marshal(object)
		}
		return text
	}
	rendered := keyspace.Key{Type: "machineconfigs" + machineConfigGroup, Name: s.text(masterPool, "status", "configuration", "name")}
	files := map[string][]byte{}
	for _, f := range []struct {
		name    string
		from    keyspace.Key
		content []byte
	}{
		{"machine-pools/master.yaml", masterPool, asYAML(masterPool)},
		{"machine-configs/" + rendered.Name + ".yaml", rendered, asYAML(rendered)},
		{"controller-config/machine-config-controller.yaml", controllerConfig, asYAML(controllerConfig)},
		{"kubeconfig", bootstrapToken, kubeletConfig(s.text(infrastructure, "status", "apiServerInternalURI"), s.data(bootstrapToken))},
		{"tls.crt", configServerTLS, s.data(configServerTLS)["tls.crt"]},
		{"tls.key", configServerTLS, s.data(configServerTLS)["tls.key"]},
		{"image", configServer, []byte(s.image(configServer))},
		{"pull-secret.json", pullSecret, s.data(pullSecret)[".dockerconfigjson"]},
	} {
		if files[f.name] = f.content; len(f.content) == 0 || !filepath.IsLocal(f.name) {
			p.LacksToo = append(p.LacksToo, "what boots a host ("+f.from.String()+")")
			return
		}
	}
	p.ignition = files
}

// kubeletConfig returns the kubeconfig with which a new kubelet asks for its certificate.
func kubeletConfig(server string, token map[string][]byte) []byte {
	if server == "" || len(token["token"]) == 0 {
		return nil
	}
	const name = "kubelet"
	text, _ := yaml.Marshal(clientcmd.Config{
		APIVersion: "v1", Kind: "Config", CurrentContext: name,
		Clusters:  []clientcmd.NamedCluster{{Name: name, Cluster: clientcmd.Cluster{Server: server, CertificateAuthorityData: token["ca.crt"]}}},
		AuthInfos: []clientcmd.NamedAuthInfo{{Name: name, AuthInfo: clientcmd.AuthInfo{Token: string(token["token"])}}},
		Contexts:  []clientcmd.NamedContext{{Name: name, Context: clientcmd.Context{Cluster: name, AuthInfo: name}}},
	})
	return text
}

// withServerName makes a kubeconfig ask for the certificate of api-int. It trusts only the cluster's own CAs, and the
// name api may have a custom certificate. What cannot be parsed stays as it is, and --finish reports it.
func withServerName(kubeconfig []byte, internalURI string) []byte {
	var config clientcmd.Config
	internal, err := url.Parse(internalURI)
	if err != nil || internal.Hostname() == "" || yaml.Unmarshal(kubeconfig, &config) != nil || len(config.Clusters) == 0 {
		return kubeconfig
	}
	for i := range config.Clusters {
		config.Clusters[i].Cluster.TLSServerName = internal.Hostname()
	}
	// What was decoded can be encoded.
	text, _ := yaml.Marshal(config)
	return text
}
