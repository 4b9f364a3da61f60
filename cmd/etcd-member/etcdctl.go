package main

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
	"github.com/openshift/cluster-etcd-operator/pkg/host/start"
)

const (
	// etcdctl is the name under which this program is the first in PATH.
	etcdctl       = "etcdctl"
	endpointsFlag = "--endpoints"
	endpointsName = "ETCDCTL_ENDPOINTS"
)

// runEtcdctl becomes the etcdctl that comes next in PATH. It passes on the members that the host knows now, since the environment
// of a running container cannot change (rule R12.5). It returns only with an error.
func runEtcdctl() error {
	self, err := os.Executable()
	if err != nil {
		return fmt.Errorf("find this binary: %w", err)
	}
	program, err := nextInPath(self)
	if err != nil {
		return err
	}
	environment := map[string]string{}
	given := slices.ContainsFunc(os.Args, func(a string) bool { return a == endpointsFlag || strings.HasPrefix(a, endpointsFlag+"=") })
	if !given && os.Getenv(endpointsName) == "" {
		var cluster start.Cluster
		// The program is in the folder bin of what the host remembers.
		if err := files.ReadJSON(filepath.Join(filepath.Dir(self), "..", start.ClusterFile), &cluster); err != nil {
			fmt.Fprintln(os.Stderr, err)
		}
		environment[endpointsName] = strings.Join(cluster.Endpoints, ",")
		// Published procedures unset the variable to address one member. A snapshot needs that, and a defragmentation blocks
		// each member that it reaches.
		if slices.Contains(os.Args, "defrag") || slices.Contains(os.Args, "snapshot") {
			environment[endpointsName] = local
		}
	}
	return become(program, os.Args, environment)
}

// nextInPath finds the etcdctl that is not this program.
func nextInPath(self string) (string, error) {
	own, err := os.Stat(self)
	if err != nil {
		return "", fmt.Errorf("find this binary: %w", err)
	}
	for _, folder := range filepath.SplitList(os.Getenv("PATH")) {
		path := filepath.Join(folder, etcdctl)
		info, err := os.Stat(path)
		if err == nil && !info.IsDir() && info.Mode()&0o111 != 0 && !os.SameFile(own, info) {
			return path, nil
		}
	}
	return "", errors.New("there is no other etcdctl in PATH")
}
