package cri

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	runtimeapi "k8s.io/cri-api/pkg/apis/runtime/v1"

	lab "github.com/openshift/cluster-etcd-operator/lab/internal/host/container"
)

func TestAPodsOwnVariablesReplaceThoseOfItsImage(t *testing.T) {
	c := container{
		image:  lab.Image{Environment: []string{"FAST=yes", "COLOUR=red=green"}},
		config: &runtimeapi.ContainerConfig{Envs: []*runtimeapi.KeyValue{{Key: "FAST", Value: []byte("no")}, {Key: "PATH", Value: []byte("/here")}}},
	}
	if diff := cmp.Diff([]string{"COLOUR=red=green", "FAST=no", "PATH=/here"}, c.environment()); diff != "" {
		t.Errorf("environment (-want +got):\n%s", diff)
	}
	if diff := cmp.Diff([]string{"PATH=" + lab.Path}, (&container{config: &runtimeapi.ContainerConfig{}}).environment()); diff != "" {
		t.Errorf("environment of a container that sets nothing (-want +got):\n%s", diff)
	}
}
