package main

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
)

// insideLab takes the place of BIN when this command runs itself in the lab's network.
const insideLab = "--inside-lab"

const newMachine = `
apiVersion: machine.openshift.io/v1beta1
kind: Machine
metadata:
  name: master-3
  namespace: openshift-machine-api
  labels:
    machine.openshift.io/cluster-api-cluster: lab
    machine.openshift.io/cluster-api-machine-role: master
    machine.openshift.io/cluster-api-machine-type: master
    machine.openshift.io/zone: zone-%s
spec:
  providerSpec: {value: {apiVersion: lab/v1, kind: HostSpec}}
`

// runLab keeps the lab's logs, and says where.
func runLab(bin string, megabytes int) (f figures) {
	etcdlab, directory := filepath.Join(bin, "etcdlab"), must(os.MkdirTemp("", "etcd-performance-"))
	defer func() {
		for _, data := range must(filepath.Glob(filepath.Join(directory, "hosts/*/root/var/lib"))) {
			// What stays costs only space.
			_ = os.RemoveAll(data)
		}
	}()
	say("starting the lab; its logs are in " + directory)
	up := exec.Command(etcdlab, "up", "--fsync", "--keep", directory, "--operator-pod", "--operator-binary", filepath.Join(bin, "cluster-etcd-operator"))
	up.Stderr = os.Stderr
	check(up.Start())
	ended, end := context.WithCancelCause(context.Background())
	go func() { end(up.Wait()) }()
	defer func() {
		// It fails only if the lab has exited.
		_ = up.Process.Signal(os.Interrupt)
		<-ended.Done()
	}()
	retry(2*time.Second, func() error {
		_, err := run(etcdlab, "exec", "--", "kubectl", "get", "pdb", "etcd-guard-pdb", "-n", "openshift-etcd")
		check(context.Cause(ended))
		return err
	})
	inside := exec.Command(etcdlab, "exec", "--", must(os.Executable()), insideLab, strconv.Itoa(megabytes))
	inside.Stderr = os.Stderr
	check(json.Unmarshal(must(inside.Output()), &f))
	return f
}

func measureLab(megabytes int) {
	files := etcdclient.TLSFiles{Certificate: os.Getenv("ETCDCTL_CERT"), Key: os.Getenv("ETCDCTL_KEY"), Authorities: os.Getenv("ETCDCTL_CACERT")}
	endpoint, _, _ := strings.Cut(os.Getenv("ETCDCTL_ENDPOINTS"), ",")
	awaitRest := func() {
		await("1 3", "{.status.disruptionsAllowed} {.status.expectedPods}", "pdb", "etcd-guard-pdb", "-n", "openshift-etcd")
	}
	awaitRest()
	check(json.NewEncoder(os.Stdout).Encode(measure(lab{}, endpoint, must(files.Load()), megabytes, awaitRest)))
}

// await watches objects until some fields of one have a value.
func await(value, fields string, objects ...string) {
	ctx, cancel := context.WithTimeout(context.Background(), stepTimeout)
	defer cancel()
	retry(time.Second, func() error {
		watch := exec.CommandContext(ctx, "kubectl", append([]string{"get", "--watch", "-o", "jsonpath=" + fields + `{"\n"}`}, objects...)...)
		lines := bufio.NewScanner(must(watch.StdoutPipe()))
		check(watch.Start())
		for lines.Scan() {
			if lines.Text() == value {
				return nil
			}
		}
		return errors.Join(fmt.Errorf("%s of %v is not %q", fields, objects, value), watch.Wait())
	})
}

// lab is a cluster that the operator looks after.
type lab struct{}

func (lab) replace(old string) time.Duration {
	machine := []string{"machines.machine.openshift.io", old, "-n", "openshift-machine-api"}
	must(run("kubectl", append([]string{"delete", "--wait=false"}, machine...)...))
	create := exec.Command("kubectl", "create", "-f", "-")
	create.Stdin, create.Stderr = strings.NewReader(fmt.Sprintf(newMachine, strings.TrimPrefix(old, "master-"))), os.Stderr
	check(create.Run())
	await("master-3 True", `{.metadata.name} {.status.conditions[?(@.type=="Ready")].status}`, "nodes")
	ready := time.Now()
	say("the new Node is Ready")
	await("", "{.spec.lifecycleHooks.preDrain[*].name}", machine...)
	return time.Since(ready)
}

// backUp waits for the new host's first hourly backup, and asks for one if the disk is too full for that.
func (lab) backUp() {
	must(run("lab-ssh", "master-3", "sh", "-c", `sleep 20; cd /var/lib/etcd-auto-backup
		while ls -d .etcd-backup-*; do sleep 1; done
		ls -d 2* || /etc/kubernetes/static-pod-resources/etcd-host/bin/etcd-member backup /var/lib/measured`))
}

func (lab) restartAll() {
	must(run("kubectl", "patch", "etcd", "cluster", "--type=merge", "-p", `{"spec":{"forceRedeploymentReason":"measure"}}`))
	await("2 2 2", "{.status.nodeStatuses[*].currentRevision}", "etcd", "cluster")
}
