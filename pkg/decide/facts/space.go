package facts

const (
	// fragmentedBytes is the size from which on a database is defragmented (rule R18.1).
	fragmentedBytes = 100 << 20
	// FragmentedPercent is how much of it must be free space.
	FragmentedPercent = 45
)

// IsFragmented reports whether so much of a database is free space that it is worth while to defragment it. It is a fact and no
// number, since sizes change all the time.
func IsFragmented(size, used int64) bool {
	return size >= fragmentedBytes && (size-used)*100 >= size*FragmentedPercent
}
