package oracle

import (
	"strconv"
	"testing"
	"time"

	"github.com/anishathalye/porcupine"

	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/history"
)

func TestWritesAtOnce(t *testing.T) {
	for name, c := range map[string]struct {
		writes int
		// final is read after all writes. The one that was called first has the last revision.
		final string
		want  porcupine.CheckResult
	}{
		"more than a search gets through":    {120, "0", porcupine.Ok},
		"another order than that of etcd":    {4, "2", porcupine.Ok},
		"a value that nobody wrote":          {4, "4", porcupine.Illegal},
		"the value from before all of these": {4, "", porcupine.Illegal},
	} {
		t.Run(name, func(t *testing.T) {
			var operations []history.Operation
			for i := range c.writes {
				operations = append(operations, history.Operation{
					Client: i, Kind: history.Put, Key: "k", Value: strconv.Itoa(i), Outcome: history.Acknowledged,
					Call: time.Duration(i), Return: time.Second, Revision: int64(c.writes - i),
				})
			}
			finals := []history.Final{{Key: "k", Value: c.final, Call: 2 * time.Second, Return: 3 * time.Second}}
			if got, _, _ := checkLinearizable(register, operations, finals, checkTimeout); got != c.want {
				t.Errorf("got %s, want %s", got, c.want)
			}
		})
	}
}
