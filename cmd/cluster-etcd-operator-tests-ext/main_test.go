package main

import "testing"

func TestTheSuitesThatJobsNameHaveTests(t *testing.T) {
	e := newExtension()
	if e.Source.Commit == "" {
		t.Error("info shows no commit")
	}
	for name, want := range map[string]int{"disruptive": len(tests), "operator/disruptive": len(tests), "operator/parallel": 1} {
		suite, err := e.GetSuite("openshift/cluster-etcd-operator/" + name)
		if err != nil {
			t.Fatal(err)
		}
		if specs, err := e.GetSpecs().Filter(suite.Qualifiers); err != nil || len(specs) != want {
			t.Errorf("%s has %d tests, want %d: %v", name, len(specs), want, err)
		}
	}
}
