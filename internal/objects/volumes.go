package objects

import (
	"cmp"

	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
)

// Why a volume, a claim or a snapshot is left out.
const (
	reclaimed   = "WARNING: left out, since their policy was Delete and their claims are gone, so their disks were deleted"
	refilled    = "WARNING: left out, since their volumes were not retained or not yet filled. Their DataVolumes fill new ones from the source"
	notRetained = "Left out, since they have no retained content. They would be taken again, and pass for the old ones"
)

// retainedVolume returns the PersistentVolume of a claim, if deleting the claim left it intact.
func (r *recovery) retainedVolume(claim *object) (keyspace.Key, bool) {
	k := keyspace.Key{Type: "persistentvolumes", Name: claim.text("spec", "volumeName")}
	volume, err := r.get(k)
	return k, err == nil && volume.text("spec", reclaimPolicy) == "Retain" && !servesAnother(volume, claim)
}

const reclaimPolicy = "persistentVolumeReclaimPolicy"

func claimOf(volume *object) keyspace.Key {
	return keyspace.Key{Type: claims, Namespace: volume.text("spec", "claimRef", "namespace"), Name: volume.text("spec", "claimRef", "name")}
}

func servesAnother(volume, claim *object) bool {
	k := claimOf(volume)
	return k.Name != "" && (k.Name != claim.GetName() || k.Namespace != claim.namespace)
}

// isInUse reports whether the very claim that a volume is bound to exists at the journal's end.
func (r *recovery) isInUse(volume *object) bool {
	claim := r.live(claimOf(volume))
	return claim != nil && string(claim.GetUID()) == volume.text("spec", "claimRef", "uid")
}

func (r *recovery) omitVolume(o *object) string {
	k := keyspace.Key{Type: volumes, Name: o.GetName()}
	last, err := r.at(lastValue(r.end[k]))
	if err == nil && r.isGone(k) && last.text("spec", reclaimPolicy) == "Delete" && claimOf(last).Name != "" && !r.isInUse(last) {
		return reclaimed
	}
	return ""
}

// cleanVolume decides on the UID of the claim. Without it, a claim that is bound turns Lost. With that of a claim which
// is gone, the volume is Released, and its policy may then delete the disk.
func (r *recovery) cleanVolume(k keyspace.Key, o *object) {
	live := r.live(k)
	if live != nil && claimOf(live).Name != "" {
		o.copyFrom(live, "spec", "claimRef")
	}
	reference := o.section("spec", "claimRef")
	delete(reference, "resourceVersion")
	var mayBeReleased bool
	switch {
	case r.isInUse(o):
		mayBeReleased = r.endIsOld || r.live(claimOf(o)).isTerminating()
	case r.end == nil && len(r.Targets) > 0 && reference["uid"] != nil, r.isUnreadable(claimOf(o)):
		mayBeReleased = true
		r.note("These stay bound to their old claims, which may still exist. "+releaseAdvice, r.name(k))
	default:
		mayBeReleased = live != nil && reference["uid"] != nil
		delete(reference, "uid")
	}
	if policy := o.text("spec", reclaimPolicy); mayBeReleased && policy != "Retain" {
		o.set("Retain", "spec", reclaimPolicy)
		r.noteWith("WARNING: these get the policy Retain, since their own could delete the disk at once", k, "was "+policy)
	}
}

const releaseAdvice = "If a volume shows as Released, run\n" +
	`    oc patch pv NAME --type=merge -p '{"spec":{"claimRef":{"uid":null}}}'` + "\n  for"

// isRetained reports whether there is a claim whose volume outlives it.
func (r *recovery) isRetained(k keyspace.Key) bool {
	claim, err := r.get(k)
	if err != nil {
		return false
	}
	_, retained := r.retainedVolume(claim)
	return retained
}

// omitClaim keeps a claim whose owner is a StatefulSet or an operator, which would otherwise make a new and empty one.
func (r *recovery) omitClaim(o *object) string {
	switch by, owner := r.controllerOf(o); {
	case by.Type == "pods":
		return remade
	case by.Type == dataVolumes && !r.isFilled(by, owner):
		return refilled
	}
	return ""
}

func (r *recovery) cleanClaim(k keyspace.Key, o *object) {
	volume, retained := r.retainedVolume(o)
	switch {
	case retained:
		if !r.isGone(volume) {
			r.noteWith("These claims get their retained volumes back. "+releaseAdvice, k, volume.String())
		} else {
			r.noteWith("WARNING: the volumes of these claims no longer exist. They are printed, since they had been retained: "+
				"check that their disks were not deleted too", k, volume.String())
		}
		if name := ownerName(o, "DataVolume"); name != "" && r.omitClaim(o) == "" {
			o.set(name, "metadata", "annotations", "cdi.kubevirt.io/storage.populatedFor")
		}
	case volume.Name != "" && (o.annotation("pv.kubernetes.io/bind-completed") != "" || o.text("status", "phase") == "Bound"):
		// The claim would stay Pending if what once filled it is gone.
		drop(o.section("spec"), "volumeName", "dataSource", "dataSourceRef")
		why := "were not set to be retained"
		if live := r.live(volume); live != nil && servesAnother(live, o) {
			why = "belong to other claims now"
		} else if live != nil {
			why += ". Those still exist: to keep one, set its reclaim policy to Retain at once, and run this command again"
		} else if r.isGone(volume) {
			why += ", and no longer exist"
		}
		r.noteWith("WARNING: these claims get new, EMPTY volumes, since the old ones "+why, k, "was "+volume.String())
	}
}

// isFilled reports whether a DataVolume had filled a volume that still exists. Its claim has the same name.
func (r *recovery) isFilled(k keyspace.Key, dataVolume *object) bool {
	return dataVolume.text("status", "phase") == "Succeeded" &&
		r.isRetained(keyspace.Key{Type: claims, Namespace: k.Namespace, Name: k.Name})
}

// cleanDataVolume keeps KubeVirt from importing over a filled disk, as its guide for backup tools says.
func (r *recovery) cleanDataVolume(k keyspace.Key, o *object) {
	const filled = "cdi.kubevirt.io/storage.prePopulated"
	if delete(o.section("metadata", "annotations"), filled); r.isFilled(k, o) {
		o.set(k.Name, "metadata", "annotations", filled)
	}
}

// retainedContent returns the VolumeSnapshotContent of a snapshot, if deleting the snapshot left its data intact.
func (r *recovery) retainedContent(snapshot *object) (keyspace.Key, bool) {
	k := keyspace.Key{Type: snapshotContents, Name: cmp.Or(snapshot.text("status", "boundVolumeSnapshotContentName"),
		snapshot.text("spec", "source", "volumeSnapshotContentName"))}
	content, err := r.get(k)
	return k, err == nil && content.text("spec", "deletionPolicy") == "Retain" && snapshotHandle(content) != ""
}

func snapshotHandle(content *object) string {
	return cmp.Or(content.text("status", "snapshotHandle"), content.text("spec", "source", "snapshotHandle"))
}

func (r *recovery) omitSnapshot(o *object) string {
	content, retained := r.retainedContent(o)
	if retained || !r.has(content) && o.text("spec", "source", "persistentVolumeClaimName") == "" {
		return ""
	}
	return notRetained
}

// recovered ends the name of a new content for the same data. The old one still exists, and its source is immutable.
const recovered = "-recovered"

func (r *recovery) cleanSnapshot(k keyspace.Key, o *object) {
	content, retained := r.retainedContent(o)
	if !retained {
		return
	}
	r.noteWith("These snapshots get their retained data back. To fill an empty claim from one, add it to the claim as spec.dataSource",
		k, content.Name+", of claim "+cmp.Or(o.text("spec", "source", "persistentVolumeClaimName"), "unknown"))
	delete(o.section("spec"), "source")
	o.set(content.Name+recovered, "spec", "source", "volumeSnapshotContentName")
}

// cleanContent makes a content refer to the data that exists, so that no new snapshot is taken.
func (r *recovery) cleanContent(k keyspace.Key, o *object) {
	drop(o.section("spec", "volumeSnapshotRef"), "uid", "resourceVersion")
	if handle := snapshotHandle(o); handle != "" {
		delete(o.section("spec"), "source")
		o.set(handle, "spec", "source", "snapshotHandle")
	}
	if r.isGone(k) {
		r.note("WARNING: these no longer exist. Check that their data was not deleted too", r.name(k))
	}
	// It is printed for its snapshot.
	if r.needed[k] {
		o.SetName(k.Name + recovered)
	}
}
