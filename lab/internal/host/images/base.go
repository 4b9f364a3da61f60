package images

import (
	"archive/tar"
	"fmt"
	"os/exec"
	"regexp"
	"strings"
)

// tools are the commands of the base image. OpenShift's base image has all of them, and many more.
var tools = strings.Fields(`bash basename cat chmod cp cut date dirname echo env false grep head id ionice ln ls mkdir
	mktemp mv nice rm sed sleep sort stat tail tar test timeout touch tr true wc`)

var library = regexp.MustCompile(`(?m)(/\S+) \(0x`)

// Base returns the layer that stands in for OpenShift's base image, which the lab cannot download. It has copies of a shell
// and a few commands, and of the libraries that they and the given binaries need.
func Base(binaries ...string) (*Layer, error) {
	files := map[string]string{}
	for _, tool := range tools {
		path, err := exec.LookPath(tool)
		if err != nil {
			return nil, fmt.Errorf("the base image needs %s: %w", tool, err)
		}
		files["/usr/bin/"+tool], binaries = path, append(binaries, path)
	}
	// It fails for a static binary, and still lists the libraries of the others.
	listed, err := exec.Command("ldd", binaries...).Output()
	if len(listed) == 0 {
		return nil, fmt.Errorf("list the libraries of the base image with ldd: %w", err)
	}
	for _, match := range library.FindAllStringSubmatch(string(listed), -1) {
		files[match[1]] = match[1]
	}
	layer, err := NewLayer(files)
	if err != nil {
		return nil, err
	}
	add := func(header tar.Header, content string) {
		header.Size = int64(len(content))
		layer.entries = append(layer.entries, entry{header, strings.NewReader(content)})
	}
	add(tar.Header{Name: "bin", Typeflag: tar.TypeSymlink, Linkname: "usr/bin"}, "")
	add(tar.Header{Name: "usr/bin/sh", Typeflag: tar.TypeSymlink, Linkname: "bash"}, "")
	add(tar.Header{Name: "run/", Typeflag: tar.TypeDir, Mode: 0o755}, "")
	add(tar.Header{Name: "var/run", Typeflag: tar.TypeSymlink, Linkname: "../run"}, "")
	add(tar.Header{Name: "tmp/", Typeflag: tar.TypeDir, Mode: 0o1777}, "")
	add(tar.Header{Name: "etc/passwd", Mode: 0o644}, "root:x:0:0:root:/root:/bin/bash\n")
	add(tar.Header{Name: "etc/group", Mode: 0o644}, "root:x:0:\n")
	return layer, nil
}
