// The binary labhost is what the lab runs inside a host: the host's first process,
// and the launcher of containers. It is small, because a container starts by starting
// it. Under other names it is what runs beside the etcd of another operator.
package main

import (
	"fmt"
	"os"
	"path/filepath"

	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/today/sidecar"
	"github.com/openshift/cluster-etcd-operator/lab/internal/host/container"
	"github.com/openshift/cluster-etcd-operator/lab/internal/host/hostinit"
)

func main() {
	if program := filepath.Base(os.Args[0]); program == sidecar.Discover || program == sidecar.Operator {
		if err := sidecar.Run(program, os.Args[1:]); err != nil {
			fmt.Fprintln(os.Stderr, err)
			os.Exit(1)
		}
		return
	}
	if len(os.Args) < 2 {
		usage()
	}
	var err error
	switch os.Args[1] {
	case hostinit.Subcommand:
		err = hostinit.Run()
	case container.Subcommand:
		err = container.Exec()
	default:
		usage()
	}
	if err != nil {
		fmt.Fprintf(os.Stderr, "labhost %s: %v\n", os.Args[1], err)
		os.Exit(1)
	}
}

func usage() {
	fmt.Fprintln(os.Stderr, `labhost is started by the lab, not by hand:
  labhost host         the first process of a host
  labhost container    prepares a container and becomes its command`)
	os.Exit(2)
}
