package facts

import "time"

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

// LargeDatabaseBytes is what a cloud's ordinary disk reads in a second. Above it, work on the whole database is noticed by
// the member's clients (rule R18.6).
const LargeDatabaseBytes = 128 << 20

// LargestDatabase returns the size of the largest database that a member reports.
func (s *Snapshot) LargestDatabase() (bytes int64) {
	for i := range s.Members {
		bytes = max(bytes, s.Members[i].DatabaseBytes)
	}
	return bytes
}

// SlowReadTime is how long a slow disk takes for a database.
func SlowReadTime(bytes int64) time.Duration {
	const bytesPerSecond = 10 << 20
	return time.Duration(bytes/bytesPerSecond) * time.Second
}
