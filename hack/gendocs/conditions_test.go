package main

import (
	"regexp"
	"testing"
)

func TestARollbackRemovesWhatTheStockOperatorWouldNotUpdate(t *testing.T) {
	for name, want := range map[string]bool{
		"EtcdDiskSlow": true, "EtcdHoldInForce": true, "EtcdQuorumInOneZone": true, "ExplanationControllerDegraded": true,
		"EtcdRunningInCluster": false, "EtcdBootstrapMemberRemoved": false, "StaticPodsAvailable": false,
	} {
		if got := regexp.MustCompile(rollbackPattern()).MatchString(name); got != want {
			t.Errorf("%s is removed: %t", name, got)
		}
	}
	if err := writeConditions("../..", true); err != nil {
		t.Error(err)
	}
}
