package offsite

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"filippo.io/age"
	"github.com/spf13/pflag"
	"golang.org/x/term"
)

const (
	// AgeHeader begins a file that age has encrypted.
	AgeHeader     = "age-encryption.org/"
	progressBytes = 128 << 20
)

// Options say how a copy is fetched.
type Options struct {
	// Identity is the file with the private key, or "-" for standard input. If it is empty, a terminal is asked.
	Identity string
	// Settings is the directory with the keys of the Secret.
	Settings      string
	SkipSignature bool
	// Progress gets a line for each step; it may be nil.
	Progress io.Writer
	// CheckSpace, if set, gets the size of the files before any is written, and can refuse.
	CheckSpace func(bytes int64) error

	// identities is shared by the copies of Options that AddFlags was called on: standard input can be read only once.
	identities *[]age.Identity
}

// AddFlags adds the flags for Identity, Settings and SkipSignature.
func (o *Options) AddFlags(flags *pflag.FlagSet) {
	o.identities = new([]age.Identity)
	flags.StringVar(&o.Identity, "identity", o.Identity, "file with the age private key of an encrypted backup or an off-site copy; - for standard input")
	flags.StringVar(&o.Settings, "settings", o.Settings, "directory with the keys of the etcd-offsite Secret, one file each")
	flags.BoolVar(&o.SkipSignature, "skip-signature", false, "accept an off-site copy that anyone could have made, if the signing key is lost")
}

// Identities reads the private key. No error quotes it.
func (o Options) Identities() ([]age.Identity, error) {
	if err := CheckFIPS(); err != nil {
		return nil, err
	}
	if o.identities != nil && *o.identities != nil {
		return *o.identities, nil
	}
	var text string
	var err error
	switch stdin := int(os.Stdin.Fd()); {
	case strings.HasPrefix(strings.ToUpper(o.Identity), "AGE-SECRET-KEY-"):
		return nil, errors.New("--identity takes a file, not the key itself; remove the key from your shell's history")
	case (o.Identity == "" || o.Identity == "-") && term.IsTerminal(stdin):
		fmt.Fprint(os.Stderr, "Private key (AGE-SECRET-KEY-...; it is not shown or stored): ")
		var typed []byte
		typed, err = term.ReadPassword(stdin)
		text = strings.TrimSpace(string(typed))
		fmt.Fprintln(os.Stderr)
	case o.Identity == "":
		return nil, errors.New("the backup is encrypted: name the private key with --identity FILE, or pipe it to --identity -")
	case o.Identity == "-":
		text, err = readText(os.Stdin)
	default:
		text, err = readTextFile(o.Identity)
	}
	if err != nil {
		return nil, fmt.Errorf("read the private key: %w", err)
	}
	identities, err := age.ParseIdentities(strings.NewReader(text))
	if err != nil {
		return nil, errors.New("the private key must be a line AGE-SECRET-KEY-1..., as age-keygen writes it")
	}
	if o.identities != nil {
		*o.identities = identities
	}
	return identities, nil
}

// IsCopy reports whether a location is an s3:// URL or a downloaded copy, and not a backup's directory or one of its files.
func IsCopy(location string) bool {
	if strings.HasPrefix(location, scheme) {
		return true
	}
	info, err := os.Stat(location)
	if err != nil || !info.Mode().IsRegular() || strings.HasSuffix(location, ".db.age") || strings.HasSuffix(location, ".tar.gz.age") {
		return false
	}
	file, err := os.Open(location)
	if err != nil {
		return strings.HasSuffix(location, suffix)
	}
	defer file.Close()
	start, _ := io.ReadAll(io.LimitReader(file, int64(len(AgeHeader))))
	return strings.HasSuffix(location, suffix) || bytes.Equal(start, []byte(AgeHeader))
}

// DirectoryOf returns the directory of a copy's s3:// URL, and any other location as it is.
func DirectoryOf(location string) string {
	if strings.HasPrefix(location, scheme) && strings.HasSuffix(location, suffix) {
		location, _ = path.Split(location)
	}
	return location
}

// BucketFor returns where later data than a backup's may be: its own location if that is in a bucket, or else the bucket
// of the settings. It is empty if there are none.
func (o Options) BucketFor(location string) (string, error) {
	if strings.HasPrefix(location, scheme) {
		return location, nil
	}
	settings, err := ReadSettings(o.Settings)
	if settings[Bucket] != "" {
		return scheme + strings.TrimPrefix(settings[Bucket], scheme), nil
	}
	if errors.Is(err, os.ErrNotExist) {
		return "", nil
	}
	return "", err
}

// Fetch writes the files of a copy into an empty directory, and returns the location of that copy. The location is a
// downloaded file, the URL of a copy, or the URL of a directory for its newest copy. After an error, the caller must
// discard what was written.
func Fetch(ctx context.Context, location, directory string, o Options) (string, error) {
	o.Progress = cmp.Or(o.Progress, io.Discard)
	settings, keys, err := o.readSettings(location)
	if err != nil {
		return "", err
	}
	identities, err := o.Identities()
	if err != nil {
		return "", err
	}
	from, err := o.openSource(ctx, location, settings)
	if err != nil {
		return "", settings.redact(err)
	}
	defer from.close()
	fmt.Fprintf(o.Progress, "Fetching %q (%.1f MiB)...\n", from.location, float64(from.size)/(1<<20))
	from.ctx, from.progress = ctx, o.Progress
	err = unpack(from, copyFormat, directory, identities, keys, func(s statement) error { return o.accept(s, from.location) })
	if err != nil {
		// If the transfer failed, the copy itself may be intact.
		return "", settings.redact(fmt.Errorf("fetch %s: %w", from.location, cmp.Or(from.err, err)))
	}
	return from.location, nil
}

func (o Options) readSettings(location string) (settings Settings, keys []string, err error) {
	if o.SkipSignature && !strings.HasPrefix(location, scheme) {
		return nil, nil, nil
	}
	const remedy = "name the directory with the keys of the etcd-offsite Secret with --settings DIR " +
		"(`oc extract -n openshift-etcd secret/etcd-offsite --to=DIR` writes them)"
	if o.Settings == "" {
		return nil, nil, errors.New(remedy)
	}
	if settings, err = ReadSettings(o.Settings); err != nil {
		return nil, nil, fmt.Errorf("%w; %s", err, remedy)
	}
	if !o.SkipSignature {
		keys, err = settings.signingKeys()
	}
	return settings, keys, err
}

// accept refuses an old copy under the name of a new one. A downloaded file may have a name that claims nothing.
func (o Options) accept(s statement, location string) error {
	if claimed := copyName.FindString(filepath.Base(location)); claimed != "" && claimed != s.Object {
		return fmt.Errorf("%w under this name: it was signed as %.200q", ErrForged, s.Object)
	}
	if o.SkipSignature {
		fmt.Fprintln(o.Progress, "WARNING: the signature was not checked, so anyone with the public key could have made this copy.")
	} else {
		fmt.Fprintf(o.Progress, "Its signature is valid for %s.\n", s.Object)
	}
	return o.checkSpace(s)
}

func (o Options) checkSpace(s statement) error {
	if o.CheckSpace == nil {
		return nil
	}
	var size int64
	for _, f := range s.Files {
		size += f.Bytes
	}
	return o.CheckSpace(size)
}

// source reads a copy and shows the progress.
type source struct {
	location   string
	content    io.Reader
	close      func()
	size, done int64
	ctx        context.Context
	progress   io.Writer
	err        error
}

func (s *source) Read(p []byte) (int, error) {
	if s.err = cmp.Or(s.err, s.ctx.Err()); s.err != nil {
		return 0, s.err
	}
	n, err := s.content.Read(p)
	if (s.done+int64(n))/progressBytes > s.done/progressBytes {
		fmt.Fprintf(s.progress, "  %d of %d MiB\n", (s.done+int64(n))>>20, s.size>>20)
	}
	if s.done += int64(n); !errors.Is(err, io.EOF) {
		s.err = err
	}
	return n, err
}

// open opens an s3:// URL. That of the configured bucket means this cluster's directory, if the settings name it.
func (o Options) open(location string, settings Settings) (*Store, error) {
	remote := path.Join("/", strings.TrimPrefix(location, scheme))
	if remote == path.Join("/", strings.TrimPrefix(settings[Bucket], scheme)) {
		remote = path.Join(remote, settings[Cluster])
	}
	store, err := open(settings, remote)
	if err == nil {
		store.skipSignature, store.unread = o.SkipSignature, &unread{keys: map[[2]string]map[string]bool{}}
	}
	return store, err
}

func (o Options) openSource(ctx context.Context, location string, settings Settings) (*source, error) {
	if !strings.HasPrefix(location, scheme) {
		info, err := os.Stat(location)
		if err != nil {
			return nil, err
		}
		file, err := os.Open(location)
		return &source{location: location, content: file, size: info.Size(), close: func() { _ = file.Close() }}, err
	}
	store, err := o.open(location, settings)
	if err != nil {
		return nil, err
	}
	key, err := store.resolve(ctx)
	for _, problem := range store.problems() {
		fmt.Fprintf(o.Progress, "WARNING: %s.\n", problem)
	}
	if err != nil {
		store.Close()
		return nil, err
	}
	object, hidden, err := store.downloadOriginal(ctx, key)
	if hidden {
		fmt.Fprintln(o.Progress, "WARNING: this copy was deleted or overwritten in the bucket, so its first version is taken.")
	}
	if err != nil {
		store.Close()
		return nil, fmt.Errorf("fetch %s: %w", store.url(key), err)
	}
	return &source{location: store.url(key), content: object, size: object.size, close: func() {
		_ = object.Close()
		store.Close()
	}}, nil
}

// downloadOriginal takes the first version of an object, or the current one if the credentials cannot list the others.
func (s *Store) downloadOriginal(ctx context.Context, key string) (object *download, hidden bool, err error) {
	version := ""
	if found, _ := s.originals(ctx, key, true); len(found) == 1 && found[0].Key == key && !found[0].IsLatest {
		version = found[0].VersionID
	}
	if object, err = s.download(ctx, key, version); isMissing(err) {
		err = fmt.Errorf("%w; to fetch a copy that was deleted from a locked bucket, use credentials that allow "+
			"s3:ListBucketVersions and s3:GetObjectVersion", s.settings.redact(err))
	}
	return object, version != "", err
}

// resolve returns the key of the copy that the store was opened for, or of the newest one in its directory.
func (s *Store) resolve(ctx context.Context) (string, error) {
	if strings.HasSuffix(s.directory, suffix) {
		return s.directory, nil
	}
	now := time.Now()
	all, err := s.List(ctx, now)
	if err != nil {
		return "", err
	}
	key, err := s.newest(all, now)
	if err != nil {
		return "", err
	}
	s.directory = path.Dir(key)
	j := Journal{store: s, options: Options{Progress: io.Discard}, copies: all, receipts: map[time.Time][]receipt{}}
	if err = j.checkNoClone(ctx, j.Newest(), j.Newest()); errors.Is(err, errShared) {
		return "", fmt.Errorf("%w; name one of them", err)
	}
	// A copy is good without its receipt.
	s.passOver("checks for a clone of the cluster", key, err)
	return key, nil
}

// newest returns the key of the last of the listed copies, unless it is in doubt that this has the latest data.
func (s *Store) newest(all []Copy, now time.Time) (string, error) {
	if err := s.checkOneDirectory(all); err != nil {
		return "", err
	}
	last := all[len(all)-1]
	if last.Time.After(now.Add(time.Hour)) {
		return "", fmt.Errorf("%s is dated in the future, so this clock is wrong or that of its host was: "+
			"name a copy by its URL, from `oc etcd backups` or `etcd-member list-backups`", last.URL)
	}
	if complete := slices.DeleteFunc(slices.Clone(all), func(c Copy) bool { return c.LacksKeys }); last.LacksKeys && len(complete) > 0 {
		return "", fmt.Errorf("the newest copy, %s, lacks encryption keys: name it if a host still has them, "+
			"or name the newest complete copy, %s", last.URL, complete[len(complete)-1].URL)
	}
	return s.keyOf(last), nil
}

func (s *Store) checkOneDirectory(all []Copy) error {
	if len(all) == 0 {
		return fmt.Errorf("there is no copy in %s: name a directory with copies, or an object that ends in %s", s.URL(), suffix)
	}
	var directories []string
	for _, c := range all {
		directory, _ := path.Split(c.URL)
		directories = append(directories, directory)
	}
	slices.Sort(directories)
	if directories = slices.Compact(directories); len(directories) > 1 {
		return fmt.Errorf("%s has the copies of several clusters: name one of %s", s.URL(), strings.Join(directories, ", "))
	}
	return nil
}
