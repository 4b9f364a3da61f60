package images

import (
	"archive/tar"
	"debug/elf"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// tools are the commands of the base image. OpenShift's base image has all of them, and many more.
var tools = strings.Fields(`bash basename cat chmod cp cut date dirname echo env false grep head id ionice ln ls mkdir
	mktemp mv nice rm sed sha256sum sleep sort stat tail tar test timeout touch tr true wc`)

// BasePackages have the tools, by their names in Debian.
var BasePackages = []string{"bash", "coreutils", "grep", "sed", "tar", "util-linux"}

var (
	toolDirectories    = []string{"usr/bin", "bin"}
	libraryDirectories = []string{"usr/lib/*-linux-*", "lib/*-linux-*", "usr/lib64", "lib64", "usr/lib", "lib"}
)

// Base returns the layer that stands in for OpenShift's base image, which the lab cannot download. It has a shell and a few
// commands, and the libraries that they and the given binaries need, all from the tree at root.
func Base(root string, binaries ...string) (*Layer, error) {
	files, err := baseFiles(root, binaries)
	if err != nil {
		return nil, fmt.Errorf("make the base image: %w", err)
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

// baseFiles returns files below root by their paths in the image.
func baseFiles(root string, binaries []string) (map[string]string, error) {
	files := map[string]string{}
	for _, tool := range tools {
		found := find(root, toolDirectories, tool)
		if len(found) == 0 {
			return nil, fmt.Errorf("%s has no command %s", root, tool)
		}
		source := filepath.Join(root, found[0])
		files["/usr/bin/"+tool], binaries = source, append(binaries, source)
	}
	for i := 0; i < len(binaries); i++ {
		machine, libraries := needs(binaries[i])
		for _, library := range libraries {
			found := slices.DeleteFunc(find(root, libraryDirectories, filepath.Base(library)), func(path string) bool {
				other, _ := needs(filepath.Join(root, path))
				return other != machine
			})
			if len(found) == 0 {
				return nil, fmt.Errorf("%s has no library %s, which %s needs", root, library, binaries[i])
			}
			if !filepath.IsAbs(library) {
				library = "/" + found[0]
			}
			if source := filepath.Join(root, found[0]); files[library] == "" {
				files[library], binaries = source, append(binaries, source)
			}
		}
	}
	return files, nil
}

// find returns the paths of a file, relative to root. It skips a directory that is a link: the loader may not search there.
func find(root string, directories []string, name string) (found []string) {
	for _, directory := range directories {
		if _, err := os.Readlink(filepath.Join(root, directory)); err != nil {
			// A valid pattern gives no error.
			matches, _ := fs.Glob(os.DirFS(root), directory+"/"+name)
			found = append(found, matches...)
		}
	}
	return found
}

// needs returns the architecture of a binary, the names of its libraries and the path of its loader. A script needs none.
func needs(binary string) (elf.Machine, []string) {
	file, err := elf.Open(binary)
	if err != nil {
		return elf.EM_NONE, nil
	}
	defer file.Close()
	libraries, _ := file.ImportedLibraries()
	if section := file.Section(".interp"); section != nil {
		loader, _ := section.Data()
		libraries = append(libraries, strings.TrimRight(string(loader), "\x00"))
	}
	return file.Machine, libraries
}
