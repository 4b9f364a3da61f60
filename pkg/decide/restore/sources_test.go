package restore

import (
	"fmt"
	"testing"
	"time"
)

func TestLaterSourcesGoByRevisionAndElseByTime(t *testing.T) {
	var names []string
	for _, s := range Later(Source{Revision: 10, Time: noon}, []Source{
		{Name: "empty"}, {Name: "equal", Revision: 10, Time: noon.Add(time.Hour)}, {Name: "skewed", Time: noon.Add(time.Second)},
		{Name: "dated", Time: noon.Add(time.Hour)}, {Name: "next", Revision: 11}, {Name: "last", Revision: 12, Time: noon.Add(-time.Hour)},
	}) {
		names = append(names, s.Name)
	}
	if got := fmt.Sprint(names); got != "[last next dated]" {
		t.Error(got)
	}
}
