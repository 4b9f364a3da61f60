package facts

import "testing"

func TestSearches(t *testing.T) {
	items := []int{5, 20, 30}
	for _, test := range []struct{ above, first, only, count int }{
		{above: 0, first: 5, count: 3},
		{above: 10, first: 20, count: 2},
		{above: 20, first: 30, only: 30, count: 1},
		{above: 30},
	} {
		matches := func(n int) bool { return n > test.above }
		first, only, count := First(items, matches), Only(items, matches), Count(items, matches)
		if first != test.first || only != test.only || count != test.count {
			t.Errorf("got first %d, only %d, count %d; want %+v", first, only, count, test)
		}
		if found := Find(items, matches); count == 0 && found != nil || count > 0 && found != &items[len(items)-count] {
			t.Errorf("above %d: Find does not return the address of the first match", test.above)
		}
	}
}
