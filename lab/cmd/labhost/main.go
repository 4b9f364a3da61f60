// The binary labhost is the first process of a host. Under other names it is what runs beside the etcd of the stock operator.
package main

import (
	"fmt"
	"os"
	"path/filepath"

	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/today/sidecar"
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
	if len(os.Args) != 2 || os.Args[1] != hostinit.Subcommand {
		fmt.Fprintln(os.Stderr, "labhost is the first process of a host. The lab starts it; run etcdlab instead.")
		os.Exit(2)
	}
	if err := hostinit.Run(); err != nil {
		fmt.Fprintln(os.Stderr, "labhost:", err)
		os.Exit(1)
	}
}
