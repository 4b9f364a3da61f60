package start

import (
	"context"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"

	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
)

// damage matches the last log lines of an etcd that cannot use its data: its raft log lacks acknowledged entries at the end or was
// changed, or the database is gone or unreadable. Only the leader may know of missing entries, so no check of the data finds them.
// Text from clients can appear in the container's log too. It begins a line only where the container runtime splits a long one;
// that costs a needless report.
var damage = regexp.MustCompile(`(?m)^(?:\S+ std(?:out|err) [FP] )?(?:panic: assertion failed: Page|fatal error: fault|` +
	`\{"level":"(?:panic|fatal)".*(?:Was the raft log corrupted|state\.commit \d+ is out of range|crc mismatch|invalid database|failed to find database snapshot))`)

// lostEnd are those for missing entries.
var lostEnd = regexp.MustCompile(`Was the raft log corrupted|state\.commit \d+ is out of range`)

// lostEndFile, beside a log, says that its end is missing.
const lostEndFile = "lost-end"

// isDamaged reports whether etcd has ended since its data are damaged. The start after that finds only a report in the logs, and tries the
// data again: the disk may have been at fault. But a voter that has forgotten what it acknowledged must not vote again.
func (c Config) isDamaged(ctx context.Context) bool {
	mark := filepath.Join(c.DataDirectory, memberFolder, lostEndFile)
	if files.Exists(mark) {
		return true
	}
	words := wordsOfDamage(c.Logs)
	if lostEnd.Match(words) {
		// If the disk cannot be written, etcd cannot vote either.
		_ = files.Replace(ctx, mark, nil)
	}
	return words != nil
}

// lastWords is how much of the end of a log has them.
const lastWords = 1 << 20

// wordsOfDamage returns the last words of the etcd that ran here last if it ended since its data are damaged, else nil. logs is a
// pattern for the logs of the container, each of which has one run. The newest is this one.
func wordsOfDamage(logs string) []byte {
	paths, _ := filepath.Glob(logs)
	slices.SortFunc(paths, func(a, b string) int { return modified(b).Compare(modified(a)) })
	for _, path := range paths[:min(2, len(paths))] {
		file, err := os.Open(path)
		if err != nil {
			continue
		}
		if info, err := file.Stat(); err == nil && info.Size() > lastWords {
			_, _ = file.Seek(-lastWords, io.SeekEnd)
		}
		text, _ := io.ReadAll(file)
		_ = file.Close()
		if words := damage.Find(text); words != nil {
			return words
		}
	}
	return nil
}
