package keyspace

import (
	"cmp"
	"hash/maphash"
	"maps"
	"slices"
	"time"
	"unique"

	"github.com/openshift/cluster-etcd-operator/internal/database"
)

// Any, as a field of a pattern, matches all. As a Type it leaves out events.
const Any = "*"

// Patterns select keys.
type Patterns []Key

// Match reports whether one of them selects a key.
func (all Patterns) Match(k Key) bool {
	return slices.ContainsFunc(all, func(p Key) bool {
		return (p.Namespace == Any || p.Namespace == k.Namespace) && (p.Name == Any || p.Name == k.Name) &&
			(p.Type == k.Type || p.Type == Any && k.Type != "events" && k.Type != Other)
	})
}

// Query says what a command needs of a backup and the journal that continues it.
type Query struct {
	// Values selects the keys whose changes are wanted. The Secrets with encryption keys are added to those.
	Values Patterns `json:"values,omitempty"`
	// Every asks for each version. Otherwise only those are certain that were current at the end, and when the deletion of
	// a namespace, a CRD or a selected key began.
	Every bool `json:"every,omitempty"`
	// NamesOnly leaves the values out.
	NamesOnly bool `json:"namesOnly,omitempty"`
	// Deletions asks for the steps of all deletions. Those of keys that come and go all the time are only counted, unless
	// Values selects them, and only between Since and Until.
	Deletions bool      `json:"deletions,omitempty"`
	Since     time.Time `json:"since,omitzero"`
	Until     time.Time `json:"until,omitzero"`
}

// Covers reports whether a change that was made between two times may be one between Since and Until.
func (q Query) Covers(from, to time.Time) bool {
	return !to.Before(q.Since) && (q.Until.IsZero() || !from.After(q.Until))
}

// The steps of a deletion.
const (
	Terminating = "terminating"
	Deleted     = "deleted"
	Recreated   = "recreated"
)

// Record is a version of a key, or with a Step a step of its deletion.
type Record struct {
	Key      []byte `json:"key"`
	Revision int64  `json:"revision"`
	// It happened between Since and Time. They are zero for the state in the backup.
	Since time.Time `json:"since,omitzero"`
	Time  time.Time `json:"time,omitzero"`

	Value     []byte `json:"value,omitempty"`
	Tombstone bool   `json:"tombstone,omitempty"`

	Step  string `json:"step,omitempty"`
	Owner Owner  `json:"owner,omitzero"`
}

// maxHeld is how many bytes of versions wait for a later one to replace them.
const maxHeld = 16 << 20

// transient are the types whose objects expire, or that the cluster deletes by itself.
var transient = []string{
	Other, "events", "leases", "masterleases", "peerserverleases", "csistoragecapacities", "certificatesigningrequests",
	"oauthaccesstokens", "oauthauthorizetokens", "volumeattachments", "ipaddresses", "apirequestcounts.apiserver.openshift.io",
}

// Filter turns changes into the Records of a Query.
type Filter struct {
	// Counted has the number of deletions of each type that have no Records.
	Counted map[string]int

	query   Query
	decrypt func(key, value []byte) []byte
	emit    func(Record) error
	err     error
	// inBackup is true until the journal begins. sawBackup is false if this filter continues the work of another.
	inBackup, sawBackup bool

	// owners and deleted go by the hash of a key, which takes much less memory.
	seed        maphash.Seed
	owners      map[uint64]unique.Handle[Owner]
	deleted     map[uint64]bool
	terminating map[string]Record
	held        map[string]Record
	heldBytes   int
}

// NewFilter returns a Filter. decrypt returns the plain form of a value, or nil.
func NewFilter(q Query, decrypt func(key, value []byte) []byte, emit func(Record) error) *Filter {
	return &Filter{
		Counted: map[string]int{}, query: q, decrypt: decrypt, emit: emit, inBackup: true, seed: maphash.MakeSeed(),
		owners: map[uint64]unique.Handle[Owner]{}, deleted: map[uint64]bool{}, terminating: map[string]Record{}, held: map[string]Record{},
	}
}

func (f *Filter) send(r Record) {
	if f.err == nil {
		f.err = f.emit(r)
	}
}

// Add takes the next change, and may keep its slices.
func (f *Filter) Add(c database.Change) error {
	if f.inBackup && !c.Time.IsZero() {
		f.leaveBackup()
	}
	f.sawBackup = f.sawBackup || f.inBackup
	k := Parse(string(c.Key))
	selected, contains := f.query.Values.Match(k), k.Type == "namespaces" || k.Type == CRDs
	r := Record{Key: c.Key, Revision: c.Revision, Since: c.Since, Time: c.Time}
	var step Record
	if selected || contains || f.query.Deletions && !slices.Contains(transient, k.Type) {
		step = f.stepOf(c, r)
	}
	counted := !selected && (slices.Contains(transient, k.Type) || step.Owner.Controller && (k.Type == "pods" || k.Type == "endpointslices"))
	switch {
	case f.inBackup || !f.query.Deletions:
	case counted && c.Deleted && f.query.Covers(c.Since, c.Time):
		f.Counted[k.Type]++
	case !counted && step.Step != "":
		f.send(step)
	}
	if step.Step != "" && (selected || contains) || f.heldBytes > maxHeld {
		f.flush()
	}
	if !selected && (len(f.query.Values) == 0 || !k.HasEncryptionConfig()) {
		return f.err
	}
	if r.Tombstone = c.Deleted; !f.query.NamesOnly {
		r.Value = c.Value
	}
	if f.inBackup || f.query.Every || !selected || step.Step != "" {
		f.send(r)
	} else {
		f.heldBytes += len(r.Value) - len(f.held[string(c.Key)].Value)
		f.held[string(c.Key)] = r
	}
	return f.err
}

// stepOf completes the Record of a change with its owner, and with its Step if it is one.
func (f *Filter) stepOf(c database.Change, r Record) Record {
	id := maphash.Bytes(f.seed, c.Key)
	if c.Deleted {
		if owner, ok := f.owners[id]; ok {
			r.Owner = owner.Value()
		}
		delete(f.owners, id)
		delete(f.terminating, string(c.Key))
		r.Step, f.deleted[id] = Deleted, true
		return r
	}
	owner, terminating := metaOf(f.decrypt(c.Key, c.Value))
	if delete(f.owners, id); owner.Name != "" {
		r.Owner, f.owners[id] = owner, unique.Make(owner)
	}
	if _, known := f.terminating[string(c.Key)]; terminating && !known {
		r.Step = Terminating
		f.terminating[string(c.Key)] = r
	} else if f.deleted[id] || !f.sawBackup && c.Version == 1 {
		r.Step = Recreated
	}
	delete(f.deleted, id)
	return r
}

// leaveBackup reports the deletions that were under way in the backup.
func (f *Filter) leaveBackup() {
	if f.inBackup = false; f.query.Deletions {
		f.sendAll(f.terminating)
	}
}

func (f *Filter) sendAll(records map[string]Record) {
	for _, r := range slices.SortedFunc(maps.Values(records), func(a, b Record) int { return cmp.Compare(a.Revision, b.Revision) }) {
		f.send(r)
	}
}

func (f *Filter) flush() {
	if len(f.held) > 0 {
		f.sendAll(f.held)
		f.held, f.heldBytes = map[string]Record{}, 0
	}
}

// Close emits what was held back.
func (f *Filter) Close() error {
	if f.inBackup {
		f.leaveBackup()
	}
	f.flush()
	return f.err
}
