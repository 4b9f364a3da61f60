package restore

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/openshift/cluster-etcd-operator/internal/database"
	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
)

// hostObject is a control-plane Node or Machine, as etcd stores it.
type hostObject struct {
	// kind is Node, Machine or one of Cluster API, and node the name of the host; empty for a Machine that has not booted yet.
	kind, name, node string
	// infrastructure names the object, such as an AWSMachine, through which a Cluster API Machine has its host.
	infrastructure string
	// created tells objects of the same name apart. Restores keep it.
	created int64
	// value is empty in a change that deletes the object.
	value []byte
}

// controlPlane is what one database says of the control-plane hosts.
type controlPlane struct {
	objects  map[string]hostObject
	members  []string
	revision int64
	// uid is that of namespace kube-system.
	uid string
}

var hostKey = regexp.MustCompile(`^/(?:kubernetes\.io|registry)/(minions|machine\.openshift\.io/machines/openshift-machine-api)/([^/]+)$`)

// followHosts finds the control-plane Nodes and Machines that were created or deleted since the backup (rule R17.8). A
// restore brings back no host and destroys none, so with the backup's objects the cluster could not grow back.
func (r *restoring) followHosts(ctx context.Context) error {
	if r.own {
		return nil
	}
	var then []string
	for _, m := range r.contents.Members {
		then = append(then, hostsOf(m.PeerURLs)...)
	}
	now := hostsOf(r.cluster.Endpoints)
	newcomers := without(now, then)
	// The journal does not have the members, and a host may have come and gone since its backup.
	if len(newcomers)+len(without(then, now))+len(without(hostsOf(r.cluster.Former), then)) > 0 {
		fmt.Fprintln(r.Out, "The members have changed since the backup. Comparing the control-plane Nodes and Machines...")
	} else if !r.backup.Replayed {
		return nil
	}
	var present controlPlane
	var changes map[string]hostObject
	err := r.readPresent(ctx, func(path string) (err error) {
		present, err = readControlPlane(ctx, path, r.Node)
		return err
	})
	if err == nil {
		var restored controlPlane
		if restored, err = readControlPlane(ctx, r.backup.Database, r.Node); err == nil {
			changes, err = hostChanges(restored, present, r.Node)
		}
	}
	if err != nil && len(newcomers) > 0 && r.predecessor == nil {
		fmt.Fprintf(r.Out, "WARNING: no member had address %s when this backup was made, and its Node and Machine cannot be kept: %v. "+
			"If that host was created later, you must replace it. A newer backup, or a restore on another host, avoids that.\n",
			strings.Join(newcomers, ", "), err)
	}
	maps.Copy(r.hostChanges, changes)
	for _, key := range slices.Sorted(maps.Keys(changes)) {
		if o := changes[key]; len(o.value) > 0 {
			fmt.Fprintf(r.Out, "%s %s was created after the backup, and is kept.\n", o.kind, o.name)
		} else {
			fmt.Fprintf(r.Out, "%s %s was deleted after the backup, and is not restored.\n", o.kind, o.name)
		}
	}
	return nil
}

func without(all, some []string) []string {
	return slices.DeleteFunc(slices.Clone(all), func(s string) bool { return slices.Contains(some, s) })
}

// hostChanges returns what must be written to restored data, by key, so that it describes the present hosts.
func hostChanges(restored, present controlPlane, self string) (map[string]hostObject, error) {
	exists := map[string]bool{}
	for _, o := range present.objects {
		exists[o.node] = o.node != ""
	}
	switch {
	case present.uid != restored.uid || present.revision < restored.revision:
		return nil, errors.New("this host's data is older than the backup, or from another cluster")
	case !exists[self]:
		// The loss of objects may be what the restore is to repair.
		return nil, errors.New("the data on this host lacks its own Node")
	}
	changes, rebuilt := map[string]hostObject{}, map[string]bool{}
	for key, o := range present.objects {
		if restored.objects[key].created != o.created && !twinIsRestored(restored, present, o) {
			changes[key] = o
			rebuilt[o.node] = rebuilt[o.node] || o.kind != "Node"
		}
	}
	for key, o := range restored.objects {
		// An object that was deleted while its host lives comes back, unless another Machine stands for that host.
		lives := exists[o.node] || slices.Contains(present.members, o.node)
		if _, stays := present.objects[key]; !stays && (!lives || o.kind != "Node" && rebuilt[o.node]) {
			changes[key] = hostObject{kind: o.kind, name: o.name}
		}
	}
	return changes, nil
}

// writeHostChanges applies them to the restored data.
func (r *restoring) writeHostChanges(ctx context.Context, endpoint string) (err error) {
	for key, o := range r.hostChanges {
		// Overwriting would keep the old object's creation revision, and the next restore would take one for the other.
		err = errors.Join(err, r.client.DeleteKey(ctx, endpoint, key))
		if len(o.value) > 0 {
			err = errors.Join(err, r.client.WriteKey(ctx, endpoint, key, string(o.value)))
		}
	}
	return err
}

func readControlPlane(ctx context.Context, path, self string) (controlPlane, error) {
	c := controlPlane{objects: map[string]hostObject{}}
	infrastructure := map[string]hostObject{}
	contents, err := keyspace.Walk(ctx, path, io.Discard, func(change database.Change) error {
		name := string(change.Key)
		delete(c.objects, name)
		if o, ok := parseHostObject(name, change.Value, self); ok {
			o.created = change.CreateRevision
			c.objects[name] = o
		}
		noteInfrastructure(infrastructure, name, change.Value, change.CreateRevision)
		return nil
	})
	c.uid, c.revision = contents.SystemUID, contents.Revision
	for _, m := range contents.Members {
		if m.Name != "" {
			c.members = append(c.members, m.Name)
		}
	}
	c.addInfrastructure(infrastructure, self)
	return c, err
}

// parseHostObject reports whether a key and its value are a control-plane Node or Machine.
func parseHostObject(key string, value []byte, self string) (hostObject, bool) {
	found := hostKey.FindStringSubmatch(key)
	if found == nil {
		return parseClusterAPIMachine(key, value, self)
	}
	if found[1] == "minions" {
		// Protobuf and JSON both have the label's name as it is.
		isMaster := slices.ContainsFunc([]string{"master", "control-plane", "arbiter"}, func(role string) bool {
			return bytes.Contains(value, []byte("node-role.kubernetes.io/"+role))
		})
		return hostObject{kind: "Node", name: found[2], node: found[2], value: bytes.Clone(value)}, isMaster
	}
	var machine struct {
		Metadata struct{ Labels map[string]string }
		Status   struct{ NodeRef struct{ Name string } }
	}
	err := json.Unmarshal(value, &machine)
	if role := machine.Metadata.Labels["machine.openshift.io/cluster-api-machine-role"]; err != nil || role != "master" && role != "arbiter" {
		return hostObject{}, false
	}
	value, err = keptMachine(value, machine.Status.NodeRef.Name == self)
	return hostObject{kind: "Machine", name: found[2], node: machine.Status.NodeRef.Name, value: value}, err == nil
}

var deletionFields = []string{"deletionTimestamp", "deletionGracePeriodSeconds"}

// keptMachine returns a Machine of either API as it is written to the restored data.
func keptMachine(value []byte, ofThisHost bool) ([]byte, error) {
	// The garbage collector would delete a Machine whose ControlPlaneMachineSet is not in the backup. One that is there
	// adopts the Machine again.
	fields := []string{"ownerReferences"}
	if ofThisHost {
		// This host will have the only member, and the Machine's deletion hook may be gone already.
		fields = append(fields, deletionFields...)
	}
	return withoutMetadata(value, fields)
}

func withoutMetadata(value []byte, fields []string) ([]byte, error) {
	var object, metadata map[string]json.RawMessage
	err := json.Unmarshal(value, &object)
	if err == nil {
		err = json.Unmarshal(object["metadata"], &metadata)
	}
	if err != nil {
		return nil, err
	}
	for _, field := range fields {
		delete(metadata, field)
	}
	if object["metadata"], err = json.Marshal(metadata); err != nil {
		return nil, err
	}
	return json.Marshal(object)
}
