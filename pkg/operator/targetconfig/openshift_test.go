package targetconfig

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
)

func containerNamed(t *testing.T, pod *corev1.Pod, name string) corev1.Container {
	t.Helper()
	i := slices.IndexFunc(pod.Spec.Containers, func(c corev1.Container) bool { return c.Name == name })
	if i < 0 {
		t.Fatalf("there is no container %q", name)
	}
	return pod.Spec.Containers[i]
}

func TestEtcdctlWorksInTheContainerThatOcRshEnters(t *testing.T) {
	pod := allPods(t)["pod.yaml"]
	entered := containerNamed(t, pod, pod.Annotations["kubectl.kubernetes.io/default-container"])
	model := containerNamed(t, pod, "etcdctl")
	if readOnly := entered.SecurityContext.ReadOnlyRootFilesystem; readOnly != nil && *readOnly {
		t.Error("etcdctl cannot save a snapshot in /tmp")
	}
	// The kubelet expands a variable only in those that follow it.
	for i, want := range model.Env {
		if got := entered.Env[i]; got.Name != want.Name || got.Value != want.Value {
			t.Errorf("variable %d is %+v, want %+v", i, got, want)
		}
	}
	for _, want := range model.VolumeMounts {
		if !slices.ContainsFunc(entered.VolumeMounts, func(m corev1.VolumeMount) bool {
			return m.Name == want.Name && m.MountPath == want.MountPath
		}) {
			t.Errorf("%s is not mounted", want.MountPath)
		}
	}
}

// The host keeps the etcd that ran last, for a restore. If the pod started that one, no upgrade would ever take effect.
func TestThePodStartsTheEtcdOfItsImage(t *testing.T) {
	etcd, root := etcdOf(t, cluster()), t.TempDir()
	member := etcd.Command[3]
	for file, script := range map[string]string{
		member: "exec etcd", filepath.Dir(member) + "/etcd": "echo host", "/usr/bin/etcd": "echo image",
	} {
		if err := os.MkdirAll(filepath.Dir(root+file), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(root+file, []byte("#!/bin/sh\n"+script+"\n"), 0o700); err != nil {
			t.Fatal(err)
		}
	}
	path := etcd.Env[slices.IndexFunc(etcd.Env, func(v corev1.EnvVar) bool { return v.Name == "PATH" })].Value
	command := exec.CommandContext(t.Context(), etcd.Command[0], etcd.Command[1], etcd.Command[2], root+member)
	command.Env = []string{"PATH=" + root + strings.ReplaceAll(path, ":", ":"+root)}
	if output, err := command.CombinedOutput(); string(output) != "image\n" {
		t.Errorf("got %q, %v", output, err)
	}
}

// SELinux lets type spc_t run a file below /etc/kubernetes, but not begin a container with one.
func TestNoContainerBeginsWithAFileOfTheHost(t *testing.T) {
	for file, pod := range allPods(t) {
		for _, c := range slices.Concat(pod.Spec.InitContainers, pod.Spec.Containers) {
			commands := [][]string{c.Command}
			if c.Lifecycle != nil {
				commands = append(commands, c.Lifecycle.PreStop.Exec.Command)
			}
			for _, mount := range c.VolumeMounts {
				ofHost := slices.ContainsFunc(pod.Spec.Volumes, func(v corev1.Volume) bool {
					return v.Name == mount.Name && v.HostPath != nil
				})
				for _, command := range commands {
					if ofHost && within(command[0], mount.MountPath) {
						t.Errorf("container %s of %s begins with %s", c.Name, file, command[0])
					}
				}
			}
		}
	}
}

// The patterns follow the etcd rules of the Compliance Operator's CIS profile.
func TestComplianceScansFindTheSettings(t *testing.T) {
	settings, err := settingsFrom(cluster(), "image")
	if err != nil {
		t.Fatal(err)
	}
	manifest, err := Pod(settings)
	if err != nil {
		t.Fatal(err)
	}
	const directory = "=/etc/kubernetes/static-pod-certs/secrets/etcd-all-[a-z]+/"
	for _, pattern := range []string{
		"--cert-file" + directory + `etcd-serving-NODE_NAME.crt \\`, "--key-file" + directory + `etcd-serving-NODE_NAME.key \\`,
		"--peer-cert-file" + directory + `etcd-peer-NODE_NAME.crt \\`, "--peer-key-file" + directory + `etcd-peer-NODE_NAME.key \\`,
		"--client-cert-auth=true", "--peer-client-cert-auth=true", "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
	} {
		if !regexp.MustCompile(pattern).MatchString(manifest) {
			t.Errorf("nothing matches %s", pattern)
		}
	}
	if without := forComplianceScans("    - --key-file=/a\n"); strings.Contains(without, "cert-file") {
		t.Errorf("the comment claims an argument that etcd does not get:\n%s", without)
	}
}

func TestEtcdWarnsAndProfilesAsWithTheStockOperator(t *testing.T) {
	variables := etcdOf(t, cluster()).Env
	for name, value := range map[string]string{"ETCD_WARNING_APPLY_DURATION": "200ms", "ETCD_ENABLE_PPROF": "true"} {
		if !slices.Contains(variables, corev1.EnvVar{Name: name, Value: value}) {
			t.Errorf("%s=%s is missing", name, value)
		}
	}
}
