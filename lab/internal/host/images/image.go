// Package images builds the lab's OCI images and serves them to the hosts as a registry.
package images

import (
	"archive/tar"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"os"
	"runtime"
	"slices"
	"strings"
	"sync"
)

// Path is the search path of all images.
const Path = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"

// Layer is a set of files. It holds them open, so a rebuild on the machine does not change a running lab.
type Layer struct {
	entries []entry
	// describe hashes the layer when the first host asks for it.
	describe func() (descriptor, error)
}

type entry struct {
	header  tar.Header
	content io.ReaderAt
}

type descriptor struct {
	MediaType string `json:"mediaType"`
	Digest    string `json:"digest"`
	Size      int64  `json:"size"`
}

// NewLayer returns a layer of files of this machine, which are keyed by their paths in the image.
func NewLayer(files map[string]string) (*Layer, error) {
	layer := &Layer{}
	layer.describe = sync.OnceValues(func() (descriptor, error) {
		sum, size := sha256.New(), counter(0)
		err := layer.write(io.MultiWriter(sum, &size))
		return descriptor{"application/vnd.oci.image.layer.v1.tar", fmt.Sprintf("sha256:%x", sum.Sum(nil)), int64(size)}, err
	})
	for _, target := range slices.Sorted(maps.Keys(files)) {
		file, err := os.Open(files[target])
		if err != nil {
			return nil, fmt.Errorf("add %s to an image: %w", target, err)
		}
		info, err := file.Stat()
		if err != nil {
			return nil, fmt.Errorf("add %s to an image: %w", target, err)
		}
		mode := int64(0o644)
		if info.Mode()&0o100 != 0 {
			mode = 0o755
		}
		layer.entries = append(layer.entries, entry{tar.Header{Name: strings.TrimPrefix(target, "/"), Mode: mode, Size: info.Size()}, file})
	}
	return layer, nil
}

func (l *Layer) write(to io.Writer) error {
	archive := tar.NewWriter(to)
	for _, e := range l.entries {
		if err := archive.WriteHeader(&e.header); err != nil {
			return err
		}
		if _, err := io.Copy(archive, io.NewSectionReader(e.content, 0, e.header.Size)); err != nil {
			return fmt.Errorf("read %s: %w", e.header.Name, err)
		}
	}
	return archive.Close()
}

type counter int64

func (c *counter) Write(data []byte) (int, error) {
	*c += counter(len(data))
	return len(data), nil
}

// Image is what a container starts from.
type Image struct {
	Layers []*Layer
	// Environment has variables besides PATH, as NAME=VALUE.
	Environment []string
	Command     []string
}

const manifestType = "application/vnd.oci.image.manifest.v1+json"

// encode returns the two documents that describe an image.
func (i Image) encode() (manifest, config []byte, err error) {
	var layers []descriptor
	var digests []string
	for _, layer := range i.Layers {
		described, err := layer.describe()
		if err != nil {
			return nil, nil, err
		}
		layers, digests = append(layers, described), append(digests, described.Digest)
	}
	config, err = json.Marshal(map[string]any{
		"architecture": runtime.GOARCH, "os": "linux",
		"config": map[string]any{"Env": append([]string{"PATH=" + Path}, i.Environment...), "Cmd": i.Command},
		"rootfs": map[string]any{"type": "layers", "diff_ids": digests},
	})
	if err != nil {
		return nil, nil, err
	}
	manifest, err = json.Marshal(map[string]any{
		"schemaVersion": 2, "mediaType": manifestType, "layers": layers,
		"config": descriptor{"application/vnd.oci.image.config.v1+json", digestOf(config), int64(len(config))},
	})
	return manifest, config, err
}

func digestOf(content []byte) string { return fmt.Sprintf("sha256:%x", sha256.Sum256(content)) }
