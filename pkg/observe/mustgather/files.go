package mustgather

import (
	"archive/tar"
	"bufio"
	"cmp"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"slices"
	"strings"
)

// maxBytes bounds what is read of one file.
const maxBytes = 512 << 20

// ErrNotGathering: there is nothing of a must-gather or of `oc adm inspect` in what was given.
var ErrNotGathering = errors.New("it holds no folder cluster-scoped-resources, namespaces or etcd_info, so it is neither a must-gather nor the output of oc adm inspect")

// places are where the parts of a gathering lie. What is at a place is one file, or a folder with a file for each object.
var places = []struct{ part, place string }{
	{"Node", "cluster-scoped-resources/core/nodes"},
	{"ClusterVersion", "cluster-scoped-resources/config.openshift.io/clusterversions"},
	{"Infrastructure", "cluster-scoped-resources/config.openshift.io/infrastructures"},
	{"Network", "cluster-scoped-resources/config.openshift.io/networks"},
	{"ClusterOperator", "cluster-scoped-resources/config.openshift.io/clusteroperators"},
	{"Etcd", "cluster-scoped-resources/operator.openshift.io/etcds"},
	{"KubeAPIServer", "cluster-scoped-resources/operator.openshift.io/kubeapiservers"},
	{"Machine", "namespaces/openshift-machine-api/machine.openshift.io/machines"},
	{"ControlPlaneMachineSet", "namespaces/openshift-machine-api/machine.openshift.io/controlplanemachinesets"},
	{"Pod", "namespaces/openshift-etcd/core/pods"},
	{"Pod", "namespaces/openshift-etcd/pods/*"},
	{operatorPods, "namespaces/openshift-etcd-operator/core/pods"},
	{"ConfigMap etcd-endpoints", "namespaces/openshift-etcd/core/configmaps"},
	{"ConfigMap bootstrap", "namespaces/kube-system/core/configmaps"},
	{"ConfigMap config", "namespaces/openshift-kube-apiserver/core/configmaps"},
	{"PodDisruptionBudget", "namespaces/openshift-etcd/policy/poddisruptionbudgets"},
	{otherBudgets, "namespaces/*/policy/poddisruptionbudgets"},
	{memberList, "etcd_info/member_list"},
	{endpointHealth, "etcd_info/endpoint_health"},
	{endpointStatus, "etcd_info/endpoint_status"},
	{alarmList, "etcd_info/alarm_list"},
}

// The parts that are not called like a kind of objects.
const (
	otherBudgets   = "budgets of others"
	operatorPods   = "pods of the operator"
	memberList     = "member_list.json"
	endpointHealth = "endpoint_health.json"
	endpointStatus = "endpoint_status.json"
	alarmList      = "alarm_list.json"
	timestamp      = "timestamp"
)

// file is one that is needed, with its text or why it could not be read.
type file struct {
	// base is the folder that the gathering lies in, name the path below it.
	base, name, part string
	text             []byte
	err              error
}

// partOf returns which part a path below a base belongs to; empty for none.
func partOf(name string) string {
	extension := path.Ext(name)
	if extension != ".yaml" && extension != ".json" {
		return ""
	}
	for _, p := range places {
		for _, at := range []string{strings.TrimSuffix(name, extension), path.Dir(name)} {
			if match, _ := path.Match(p.place, at); match {
				return p.part
			}
		}
	}
	return ""
}

// leadsToPart reports whether something that is needed may lie in a folder below a base.
func leadsToPart(folder string) bool {
	parts := strings.Split(folder, "/")
	return slices.ContainsFunc(places, func(p struct{ part, place string }) bool {
		place := strings.Split(p.place, "/")
		n := min(len(parts), len(place))
		match, _ := path.Match(path.Join(place[:n]...), path.Join(parts[:n]...))
		return match && len(parts) <= len(place)
	})
}

// splitBase cuts a path in two where a gathering begins. ok is false for what belongs to none.
func splitBase(name string) (base, below string, ok bool) {
	parts := strings.Split(name, "/")
	i := slices.IndexFunc(parts, func(p string) bool { return p == "cluster-scoped-resources" || p == "namespaces" || p == "etcd_info" })
	if i < 0 {
		return "", "", false
	}
	return path.Join(append([]string{"."}, parts[:i]...)...), path.Join(parts[i:]...), true
}

// collect returns the needed files of a folder or archive. Files with an error are those before the damage in an archive.
func collect(name string) ([]file, error) {
	info, err := os.Stat(name)
	if err != nil {
		return nil, err
	}
	read := readFolder
	if !info.IsDir() {
		read = readArchive
	}
	files, err := read(name)
	// A must-gather has a folder for each image. Those with objects of the cluster count.
	var full []string
	for _, f := range files {
		if strings.HasPrefix(f.name, "cluster-scoped-resources/") && !slices.Contains(full, f.base) {
			full = append(full, f.base)
		}
	}
	files = slices.DeleteFunc(files, func(f file) bool { return f.part != timestamp && len(full) > 0 && !slices.Contains(full, f.base) })
	var first *file
	for i := range files {
		switch f := &files[i]; {
		case f.part == timestamp:
		case first == nil:
			first = f
		case path.Dir(first.base) != path.Dir(f.base):
			return nil, fmt.Errorf("it holds several must-gathers, such as %s and %s: choose one", first.base, f.base)
		}
	}
	if first == nil {
		return nil, cmp.Or(err, ErrNotGathering)
	}
	return files, err
}

func readFolder(name string) ([]file, error) {
	root, err := os.OpenRoot(name)
	if err != nil {
		return nil, err
	}
	defer func() { _ = root.Close() }()
	return readTree(root.FS())
}

func readTree(tree fs.FS) ([]file, error) {
	var files []file
	err := fs.WalkDir(tree, ".", func(name string, entry fs.DirEntry, err error) error {
		base, below, inside := splitBase(name)
		switch {
		case err != nil && inside && leadsToPart(below):
			// Whatever is in there is not known.
			for _, p := range places {
				if match, _ := path.Match(p.place, below); match || strings.HasPrefix(p.place, below) {
					files = append(files, file{base: base, name: below, part: p.part, err: err})
				}
			}
			return fs.SkipDir
		case err != nil && name != ".":
			// Such as lost+found.
			return fs.SkipDir
		case err != nil:
			return err
		case entry.IsDir() && inside && !leadsToPart(below):
			return fs.SkipDir
		case entry.IsDir():
			return nil
		}
		f, needed := fileOf(name)
		if !needed {
			return nil
		}
		// To open a pipe is to wait for somebody who writes.
		if info, err := fs.Stat(tree, name); err != nil || !info.Mode().IsRegular() {
			f.err = errors.Join(errors.New("it is not a file"), err)
		} else if opened, err := tree.Open(name); err != nil {
			f.err = err
		} else {
			f.text, f.err = read(opened)
			_ = opened.Close()
		}
		files = append(files, f)
		return nil
	})
	return files, err
}

func readArchive(name string) ([]file, error) {
	archive, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	defer func() { _ = archive.Close() }()
	var from io.Reader = bufio.NewReader(archive)
	if magic, _ := from.(*bufio.Reader).Peek(2); string(magic) == "\x1f\x8b" {
		if from, err = gzip.NewReader(from); err != nil {
			return nil, fmt.Errorf("unpack it: %w", err)
		}
	}
	var files []file
	for in := tar.NewReader(io.MultiReader(from, pastEnd{})); ; {
		entry, err := in.Next()
		if errors.Is(err, io.EOF) {
			return files, nil
		}
		if err != nil {
			return files, fmt.Errorf("it is no folder and no whole tar or tar.gz archive: %w", err)
		}
		f, needed := fileOf(path.Clean(entry.Name))
		if !needed || entry.Typeflag == tar.TypeDir {
			continue
		}
		if f.text, f.err = read(in); entry.Typeflag != tar.TypeReg {
			f.err = errors.New("it is not a file")
		}
		files = append(files, f)
	}
}

// pastEnd fails whoever reads beyond the last byte. A whole archive has an end mark, but package tar does not insist on it: it would
// take one that is cut between two files for whole.
type pastEnd struct{}

func (pastEnd) Read([]byte) (int, error) { return 0, errCut }

func fileOf(name string) (f file, needed bool) {
	if path.Base(name) == timestamp {
		return file{base: path.Dir(name), name: timestamp, part: timestamp}, true
	}
	base, below, inside := splitBase(name)
	f = file{base: base, name: below, part: partOf(below)}
	return f, inside && f.part != ""
}

func read(from io.Reader) ([]byte, error) {
	text, err := io.ReadAll(io.LimitReader(from, maxBytes+1))
	if err == nil && len(text) > maxBytes {
		err = fmt.Errorf("it has more than %d MiB", maxBytes>>20)
	}
	return text, err
}
