package configobservation

import (
	"encoding/json"
	"fmt"

	"github.com/openshift/library-go/pkg/operator/configobserver"
	"github.com/openshift/library-go/pkg/operator/events"

	"github.com/openshift/cluster-etcd-operator/pkg/observe/replicas"
)

// observeReplicas is a configobserver.ObserveConfigFunc. It returns controlPlane.replicas as the ConfigMap has it. When that
// cannot be read, the value observed before stays, and an error names object, field and remedy; without one before nothing
// is written, and never a default (rule R1.3).
func observeReplicas(from configobserver.Listers, _ events.Recorder, existing map[string]any) (map[string]any, []error) {
	l := from.(listers)
	if !l.managed() {
		return existing, nil
	}
	var errs []error
	parsed, err := readReplicas(l)
	if err != nil {
		errs = append(errs, err)
	}
	n := replicas.Keep(previous(existing), parsed, err)
	if n == 0 {
		return map[string]any{}, errs
	}
	// JSON has no other numbers: an int would differ from the same value read back, and be written again and again.
	return map[string]any{"controlPlane": map[string]any{"replicas": float64(n)}}, errs
}

func readReplicas(l listers) (int, error) {
	if !l.listed() {
		return 0, fmt.Errorf("list ConfigMap %s in %s: %w", configMap, namespace, l.refusal())
	}
	found, err := l.configMaps.Get(configMap)
	if err != nil {
		// The only error of a cache is that it lacks the object.
		return replicas.FromConfigMap(false, nil)
	}
	return replicas.FromConfigMap(true, found.Data)
}

// previous returns the value observed before, 0 when there is none that can be used.
func previous(existing map[string]any) int {
	// What cannot be read counts as 0.
	raw, _ := json.Marshal(existing)
	n, _ := replicas.ParseObservedConfig(raw)
	return n
}
