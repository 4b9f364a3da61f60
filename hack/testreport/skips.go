package main

import (
	"fmt"
	"strings"
)

const module = "github.com/openshift/cluster-etcd-operator/"

// test is a test of a package, or the package itself if the name is empty.
type test struct{ pkg, name string }

func (t test) String() string {
	return strings.TrimSpace(strings.TrimPrefix(t.pkg, module) + " " + t.name)
}

// parseSkips reads lines of a directory, a test and the reason why it may be skipped.
func parseSkips(text string) (map[test]bool, error) {
	listed := map[test]bool{}
	for i, line := range strings.Split(text, "\n") {
		switch words := strings.Fields(line); {
		case len(words) == 0 || strings.HasPrefix(words[0], "#"):
		case len(words) < 3:
			return nil, fmt.Errorf("%s:%d: want a directory, a test and a reason", skipsFile, i+1)
		default:
			listed[test{module + words[0], words[1]}] = true
		}
	}
	return listed, nil
}
