package rebuild

import (
	"bytes"
	"path"
	"strconv"
	"strings"

	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
)

// takeRevision makes the directory of a static pod's last complete revision from its ConfigMaps and Secrets, as
// library-go's installer does. It takes nothing if one of them cannot be read.
func (p *Parts) takeRevision(s snapshot, keys []keyspace.Key, pod string) {
	namespace, last := "openshift-"+pod, 0
	for _, k := range keys {
		number, is := strings.CutPrefix(k.Name, pod+"-pod-")
		status := keyspace.Key{Type: "configmaps", Namespace: namespace, Name: "revision-status-" + number}
		if revision, _ := strconv.Atoi(number); is && k.Type == "configmaps" && k.Namespace == namespace &&
			s.text(status, "metadata", "annotations", "operator.openshift.io/revision-ready") != "false" {
			last = max(last, revision)
		}
	}
	revision, files := strconv.Itoa(last), map[string][]byte{}
	for _, k := range keys {
		name, is := strings.CutSuffix(k.Name, "-"+revision)
		if of, _ := staticPodOf(k); !is || of != pod {
			continue
		}
		if s.object(k) == nil {
			return
		}
		for file, content := range s.data(k) {
			files[path.Join("/", k.Type, name, file)] = bytes.ReplaceAll(content, []byte("REVISION"), []byte(revision))
		}
	}
	if files[pod+"-pod.yaml"] = files["/configmaps/"+pod+"-pod/pod.yaml"]; files[pod+"-pod.yaml"] == nil {
		return
	}
	p.revisions[pod] = path.Join(resources, pod+"-pod-"+revision)
	for name, content := range files {
		p.files[path.Join(p.revisions[pod], name)] = content
	}
}
