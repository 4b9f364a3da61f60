package parts

import (
	"bytes"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

const checkout = "../../../.."

const extension = "cluster-etcd-operator-tests-ext.gz"

func labImage(t *testing.T, built ...string) map[string]string {
	t.Helper()
	bin := t.TempDir()
	for _, name := range built {
		write(t, bin, name, "")
	}
	folder := filepath.Join(bin, "lab")
	if err := collectImage(t.Context(), checkout, filepath.Join(folder, "image")); err != nil {
		t.Fatal(err)
	}
	files, err := ImageFiles(folder, "/the/operator")
	if err != nil {
		t.Fatal(err)
	}
	return files
}

func TestTheLabsImageHasWhatTheDockerfileCopies(t *testing.T) {
	files := labImage(t, extension)
	for target, source := range map[string]string{
		"/usr/bin/cluster-etcd-operator":              "/the/operator",
		"/usr/bin/etcd-member":                        "/etcd-member",
		"/usr/bin/cluster-etcd-operator-tests-ext.gz": "/cluster-etcd-operator-tests-ext.gz",
		"/manifests/image-references":                 "/image/manifests/image-references",
	} {
		if !strings.HasSuffix(files[target], source) {
			t.Errorf("%s comes from %q, want %s", target, files[target], source)
		}
	}
	if source := labImage(t)["/usr/bin/"+extension]; source != "" {
		t.Errorf("the image has %s, which was not built", source)
	}
	if source := files["/usr/bin/oc-etcd"]; source != "" {
		t.Errorf("the image has %s, which the Dockerfile does not copy", source)
	}
}

// The builder image is empty but for links, and borrows this machine's tools and Go's cache as volumes. The base image is empty.
func TestMakeImageBuildsTheFilesOfTheLabsImage(t *testing.T) {
	if _, err := exec.LookPath("buildah"); testing.Short() || err != nil || os.Geteuid() != 0 {
		t.Skip("this test takes minutes, and needs buildah and root")
	}
	work := t.TempDir()
	t.Setenv("WORK", work)
	script := exec.CommandContext(t.Context(), "unshare", "--mount", "--net", "bash", "-euc", `
		buildah="buildah --root=$WORK/store --runroot=$WORK/run --storage-driver=vfs"
		mkdir -p "$WORK"/builder/{tmp,etc} && cp -P /bin /lib /lib64 "$WORK/builder"
		builder=$($buildah from scratch)
		$buildah copy "$builder" "$WORK/builder" /
		$buildah config --env "PATH=/go/bin:/usr/bin" --env GOCACHE=/cache --env GOFLAGS=-buildvcs=false "$builder"
		$buildah commit "$builder" builder
		make -C `+checkout+` image IMAGE_BUILDER="$buildah" IMAGE_FLAGS="--isolation=chroot --pull-never --output=type=local,dest=$WORK/files \
			--build-arg BUILDER_IMAGE=builder --build-arg BASE_IMAGE=scratch -v /usr:/usr:ro -v $(go env GOROOT):/go:ro -v $(go env GOCACHE):/cache"
		chroot "$WORK/files" /usr/bin/cluster-etcd-operator version`)
	if output, err := script.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, output)
	}
	want, built := labImage(t, extension), filepath.Join(work, "files")
	if err := filepath.WalkDir(built, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		target := strings.TrimPrefix(path, built)
		got, err := os.ReadFile(path)
		// The binaries are built with other flags.
		inLab, _ := os.ReadFile(want[target])
		if want[target] == "" || !strings.HasPrefix(target, "/usr/bin/") && !bytes.Equal(got, inLab) {
			t.Errorf("%s is missing from the lab's image, or differs", target)
		}
		delete(want, target)
		return err
	}); err != nil {
		t.Fatal(err)
	}
	for target := range want {
		t.Errorf("%s is in the lab's image only", target)
	}
}
