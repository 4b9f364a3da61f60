package campaign

import (
	"strings"
	"testing"
)

func TestDisastersCoverEachRecoveryAndEachKindOfHistory(t *testing.T) {
	const replacedSince = "a replacement between backup and restore"
	missing := map[string]bool{"forceRedeploymentReason": true, "name: etcd-signer}": true, "lose-data": true, replacedSince: true}
	for _, r := range recoveries {
		missing[r.about] = true
	}
	for seed := range int64(seeds / 8) {
		w := NewDisaster(1, seed, All)
		parsed(t, w)
		for text := range missing {
			if strings.Contains(w.Text, text) {
				delete(missing, text)
			}
		}
		_, since, _ := strings.Cut(w.Text, "etcd-member backup")
		if strings.Contains(since, "etcd-member restore") && strings.Contains(since, "create: {machine") {
			delete(missing, replacedSince)
		}
		_, ending, _ := strings.Cut(parsed(t, w).About, ";")
		if short := NewDisaster(1, seed, 0); short.Moves != 0 || !strings.HasSuffix(parsed(t, short).About, ending) {
			t.Errorf("without history, seed %d ends in another recovery", seed)
		}
	}
	if len(missing) > 0 {
		t.Errorf("no walk has %v", missing)
	}
}
