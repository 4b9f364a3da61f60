package facts

// Find returns the address of the first item that matches; nil if none does.
func Find[T any](items []T, matches func(T) bool) *T {
	for i := range items {
		if matches(items[i]) {
			return &items[i]
		}
	}
	return nil
}

// First returns the first item that matches; the zero value if none does.
func First[T any](items []T, matches func(T) bool) (first T) {
	if found := Find(items, matches); found != nil {
		first = *found
	}
	return first
}

// Count returns how many items match.
func Count[T any](items []T, matches func(T) bool) (count int) {
	for _, item := range items {
		if matches(item) {
			count++
		}
	}
	return count
}

// Only returns the item that matches; the zero value if none or several do.
func Only[T any](items []T, matches func(T) bool) (only T) {
	if Count(items, matches) == 1 {
		only = First(items, matches)
	}
	return only
}
