package diagnosis

import "testing"

func TestOnlyADiskThatIsKnownToBeSlowIsAWarning(t *testing.T) {
	for status, want := range map[string]Severity{"True": Warning, "False": "", "Unknown": ""} {
		if got := (condition{kind: "EtcdDiskSlow", status: status}).severity(); got != want {
			t.Errorf("EtcdDiskSlow=%s has severity %q, want %q", status, got, want)
		}
	}
}
