package container

import (
	"errors"
	"slices"
	"testing"
)

func TestAnImageIsFoundByItsNameAndNoOther(t *testing.T) {
	folder := t.TempDir()
	if err := MakeImage(folder, "etcd", nil, "A=1", "B=2"); err != nil {
		t.Fatal(err)
	}
	for _, reference := range []string{"etcd", "etcd:latest"} {
		image, err := FindImage(folder, reference)
		if err != nil || !slices.Equal(image.Environment, []string{"A=1", "B=2"}) {
			t.Errorf("%s is %+v, %v", reference, image, err)
		}
	}
	for _, reference := range []string{"etcd2", "example/etcd:latest", ""} {
		if image, err := FindImage(folder, reference); !errors.Is(err, ErrNoImage) {
			t.Errorf("%q is %+v, %v", reference, image, err)
		}
	}
}
