package install

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"
)

// build is a stand-in for etcd-member that prints its name and arguments.
func build(name, then string) string { return "#!/bin/sh\necho " + name + ` "$@"` + "\n" + then + "\n" }

func (h *host) etcdHost() string { return filepath.Join(h.Resources, hostFolder) }
func (h *host) binary() string   { return filepath.Join(h.etcdHost(), "bin", binaryFile) }

func (h *host) must(err error) {
	h.t.Helper()
	if err != nil {
		h.t.Fatal(err)
	}
}

func (h *host) bring(content string) {
	h.t.Helper()
	h.write(h.Program, content)
	h.must(os.MkdirAll(h.Resources, 0o755))
	h.must(Binary(h.t.Context(), h.Resources, h.Program))
}

// startContainer runs the shipped command of container etcd, and returns what the stand-in printed.
func (h *host) startContainer() string {
	h.t.Helper()
	var shipped struct {
		Spec struct{ Containers []struct{ Command []string } }
	}
	content, err := os.ReadFile("../../../bindata/etcd/pod.yaml")
	h.must(err)
	h.must(yaml.Unmarshal(content, &shipped))
	command := shipped.Spec.Containers[1].Command
	command[len(command)-2] = h.binary()
	// The exit status is that of the stand-in.
	output, _ := exec.Command(command[0], append(command[1:], "--name=a b")...).Output()
	return strings.TrimSuffix(string(output), " start --name=a b\n")
}

func (h *host) expectStart(when, want string) {
	h.t.Helper()
	if got := h.startContainer(); got != want {
		h.t.Fatalf("%s: %q ran, want %q", when, got, want)
	}
}

// R13.11
func TestTheContainerFallsBackToTheLastBuildThatStartedEtcd(t *testing.T) {
	h := newHost(t)
	h.bring(build("ancient", ""))
	h.bring(build("good", ""))
	h.expectStart("at first", "good")
	h.must(NoteStarted(t.Context(), h.etcdHost(), h.binary()))
	h.expectStart("after a restart", "good")
	h.expectStart("a build that has worked is not blamed for a failure", "good")
	h.must(NoteHeld(h.etcdHost()))

	h.bring(build("never-ran", ""))
	h.bring(build("faulty", "exit 1"))
	h.expectStart("with a new build", "faulty")
	h.expectStart("after its failure", "good")
	h.must(NoteStarted(t.Context(), h.etcdHost(), h.binary()+previousSuffix))
	h.expectStart("at the next restart", "faulty")
	h.must(NoteHeld(h.etcdHost()))
	h.expectStart("after it has refused on purpose", "faulty")

	h.must(NoteHeld(h.etcdHost()))
	h.bring("\x7fELF, cut off")
	h.expectStart("with a binary that cannot be executed", "")
	h.expectStart("after that", "good")
}

// R13.11
func TestTheSameBuildAgainKeepsThePreviousOne(t *testing.T) {
	h := newHost(t)
	h.bring("first")
	h.bring("second")
	h.must(NoteStarted(t.Context(), h.etcdHost(), h.binary()))
	h.bring("second")
	if got := h.content()["resources/etcd-host/bin/etcd-member.previous"]; got != "first" {
		t.Errorf("the previous build is %q", got)
	}
}

// R13.11
func TestCertificatesComeWithoutTheBinary(t *testing.T) {
	h := newHost(t)
	before := h.install()
	h.write(h.Program, "untested")
	h.certify(h.authority, here)
	h.Revision, h.SkipProgram = 0, true
	after := h.install()
	if got := after["resources/etcd-host/bin/etcd-member"]; got != "program" || after[peerCertificate] == before[peerCertificate] {
		t.Errorf("the binary is %q, or the certificate is the old one", got)
	}
}

// R13.11
func TestScriptsFallBackOnlyFromABinaryThatDoesNotRun(t *testing.T) {
	h, folder := newHost(t), filepath.Join(t.TempDir(), "bin")
	h.must(os.Mkdir(folder, 0o755))
	h.must(Scripts(t.Context(), folder))
	installed, err := filepath.Glob(folder + "/*")
	h.must(err)
	h.bring(build("good", ""))
	for content, want := range map[string]string{
		build("faulty", "exit 2"):                       "good ",
		build("refusing", `test "$2" = --help || exit`): "refusing ",
	} {
		h.bring(content)
		for _, path := range installed {
			script, err := os.ReadFile(path)
			h.must(err)
			line := strings.ReplaceAll(string(script), "/etc/kubernetes/static-pod-resources", h.Resources)
			output, _ := exec.Command("bash", "-c", line, "script", "a b").Output()
			if got := string(output); !strings.HasPrefix(got, want) || !strings.HasSuffix(got, " a b\n") || strings.Count(got, "\n") != 1 {
				t.Errorf("%s printed %q, want one line from %s", filepath.Base(path), got, want)
			}
		}
	}
}
