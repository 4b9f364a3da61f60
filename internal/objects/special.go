package objects

import (
	"cmp"
	"slices"
	"strings"

	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
)

const (
	volumes          = "persistentvolumes"
	claims           = "persistentvolumeclaims"
	snapshots        = "volumesnapshots.snapshot.storage.k8s.io"
	snapshotContents = "volumesnapshotcontents.snapshot.storage.k8s.io"
	dataVolumes      = "datavolumes.cdi.kubevirt.io"
)

// rule says how a type differs from the general rules.
type rule struct {
	// remade: a controller writes all objects of the type.
	remade bool
	// remakesData: it makes its Secrets from a source of its own, and may refuse to take over one that exists.
	remakesData bool
	// omit says why an object is left out, in place of the rules about owners and finished requests.
	omit func(*recovery, *object) string
	// retained returns the cluster-scoped object with its data, if that outlives it. The two are printed together.
	retained func(*recovery, *object) (keyspace.Key, bool)
	// clean carries over what the new object needs from the status of the old one.
	clean func(*recovery, keyspace.Key, *object)
}

// special has all that this package knows about the kinds of other projects. Add a row only if no general rule can do it.
var special = map[string]rule{
	"leases":               {remade: true},
	"csistoragecapacities": {remade: true},
	"imagestreams":         {clean: (*recovery).cleanImageStream},

	volumes:          {omit: (*recovery).omitVolume, clean: (*recovery).cleanVolume},
	claims:           {omit: (*recovery).omitClaim, retained: (*recovery).retainedVolume, clean: (*recovery).cleanClaim},
	snapshots:        {omit: (*recovery).omitSnapshot, retained: (*recovery).retainedContent, clean: (*recovery).cleanSnapshot},
	snapshotContents: {clean: (*recovery).cleanContent},
	dataVolumes:      {clean: (*recovery).cleanDataVolume},

	"subscriptions.operators.coreos.com":          {clean: (*recovery).cleanSubscription},
	"clusterserviceversions.operators.coreos.com": {remade: true},
	"installplans.operators.coreos.com":           {remade: true},
	"operatorconditions.operators.coreos.com":     {remade: true},

	"sealedsecrets.bitnami.com":           {remakesData: true},
	"externalsecrets.external-secrets.io": {remakesData: true},
}

// cleanSubscription asks for the version that was installed, and not for the first or the newest one.
func (r *recovery) cleanSubscription(k keyspace.Key, o *object) {
	if version, spec := o.text("status", "installedCSV"), o.section("spec"); version != "" && spec != nil {
		spec["startingCSV"] = version
		r.noteWith("These start with the version that was installed, which their catalog must still have", k, version)
	}
}

// cleanImageStream replaces the tags that `oc tag` made. The API server looks their images up in a stream's status, which
// is empty in a new stream, and then refuses the whole stream.
func (r *recovery) cleanImageStream(k keyspace.Key, o *object) {
	addresses := map[string]string{}
	var digests []string
	for _, item := range o.items("status", "tags") {
		for i, event := range wrap(item).items("items") {
			digest := wrap(event).text("image")
			if addresses[digest] = wrap(event).text("dockerImageReference"); i == 0 {
				digests = append(digests, wrap(item).text("tag")+"@"+digest)
			}
		}
	}
	for _, item := range o.items("spec", "tags") {
		tag := wrap(item)
		from := tag.text("from", "name")
		switch stream, _, hasStream := strings.Cut(from, ":"); tag.text("from", "kind") {
		case "ImageStreamImage":
			delete(item, "from")
			if address := addresses[from[strings.LastIndex(from, "@")+1:]]; address != "" {
				item["from"] = map[string]any{"kind": "DockerImage", "name": address}
			}
			r.noteWith("These tags referred to an image in a stream. They now import it from its last address, if that is known",
				k, tag.text("name")+" was "+from)
		case "ImageStreamTag":
			if hasStream && stream != k.Name && slices.Contains([]string{"", k.Namespace}, tag.text("from", "namespace")) {
				r.noteWith("These are refused until the stream that they follow exists: run `oc create` twice", k, from)
			}
		}
	}
	r.noteWith("Images that were built or pushed into these must be built or pushed again, and imported ones may be newer",
		k, cmp.Or(strings.Join(digests, ", "), "no images"))
}
