package livegather

import (
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/openshift/cluster-etcd-operator/pkg/observe/mustgather"
)

// files is a must-gather that is being collected in memory. It is safe for concurrent use.
type files struct {
	mutex  sync.Mutex
	byName map[string]mustgather.Answer
}

// add stores a file. One with an error is kept too, so that nobody takes its objects to be absent.
func (f *files) add(name string, text []byte, err error) {
	f.mutex.Lock()
	defer f.mutex.Unlock()
	f.byName[name] = mustgather.Answer{Text: text, Err: err}
}

// failure returns the first error among the files whose names have a prefix.
func (f *files) failure(prefix string) error {
	f.mutex.Lock()
	defer f.mutex.Unlock()
	for _, name := range slices.Sorted(maps.Keys(f.byName)) {
		if err := f.byName[name].Err; err != nil && strings.HasPrefix(name, prefix) {
			return err
		}
	}
	return nil
}
