package container

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
)

// Images is the folder, in hosts, with a folder for each image.
const Images = "/opt/images"

// An image's folder has its programs and a file with its environment variables.
const (
	imagePrograms    = "bin"
	imageEnvironment = "environment"
)

// Image is a named set of programs.
type Image struct {
	// Programs is the folder that has them.
	Programs string
	// Environment are the variables that the image sets, as NAME=VALUE.
	Environment []string
}

// MakeImage makes an image below folder. programs are files of this machine by the
// names that containers know them by.
func MakeImage(folder, name string, programs map[string]string, environment ...string) error {
	image := filepath.Join(folder, name)
	if err := os.MkdirAll(image, 0o755); err != nil {
		return fmt.Errorf("make image %s: %w", name, err)
	}
	if err := os.WriteFile(filepath.Join(image, imageEnvironment), []byte(strings.Join(environment, "\n")), 0o644); err != nil {
		return fmt.Errorf("make image %s: %w", name, err)
	}
	for program, path := range programs {
		if err := Bind(path, filepath.Join(image, imagePrograms, program), true); err != nil {
			return fmt.Errorf("make image %s: %w", name, err)
		}
	}
	return nil
}

// ErrNoImage is returned for a name that no image has.
var ErrNoImage = errors.New("the lab has no such image")

// FindImage finds the image that a pod refers to. The kubelet adds a tag to its name,
// which says nothing here.
func FindImage(folder, reference string) (Image, error) {
	name, _, _ := strings.Cut(reference, ":")
	text, err := os.ReadFile(filepath.Join(folder, name, imageEnvironment))
	if errors.Is(err, os.ErrNotExist) {
		return Image{}, fmt.Errorf("%w: %s", ErrNoImage, reference)
	}
	if err != nil {
		return Image{}, fmt.Errorf("read image %s: %w", name, err)
	}
	return Image{Programs: filepath.Join(folder, name, imagePrograms), Environment: strings.Fields(string(text))}, nil
}
