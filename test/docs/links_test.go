package docs

import (
	"flag"
	"fmt"
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"
)

var (
	repository = os.DirFS("../..")
	product    = []string{"cmd", "internal", "pkg"}

	fenced  = regexp.MustCompile("(?ms)^[ \t]*```.*?^[ \t]*```")
	code    = regexp.MustCompile("`[^`\n]*`")
	link    = regexp.MustCompile(`(?m)\]\(<?([^()\s>]+)[^()]*\)|^[ \t]*\[[^\]^][^\]]*\]:[ \t]+(\S+)`)
	heading = regexp.MustCompile(`(?m)^#+ (.*)$`)
	// notInAnchor is what GitHub drops from a heading to make its anchor.
	notInAnchor = regexp.MustCompile(`<[^>]*>|[^\pL\pN _-]`)
	// mention is a page that a message, a comment or a runbook URL names.
	mention = regexp.MustCompile(`\bdocs/[\w/-]+\.md(#[\w-]+)?`)
)

func read(t *testing.T, tree fs.FS, name string) string {
	t.Helper()
	content, err := fs.ReadFile(tree, name)
	if err != nil {
		t.Fatal(err)
	}
	return string(content)
}

// filesIn lists the project's own files below the roots that end in one of the extensions.
func filesIn(t *testing.T, tree fs.FS, roots []string, extensions ...string) (names []string) {
	t.Helper()
	for _, root := range roots {
		err := fs.WalkDir(tree, root, func(name string, entry fs.DirEntry, err error) error {
			switch {
			case err != nil:
				return err
			case entry.IsDir() && slices.Contains([]string{".git", "bin", "testdata", "vendor"}, entry.Name()):
				return fs.SkipDir
			case slices.Contains(extensions, path.Ext(name)) && !strings.HasSuffix(name, "_test.go"):
				names = append(names, name)
			}
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	if len(names) == 0 {
		t.Fatalf("no %v file in %v", extensions, roots)
	}
	return names
}

// resolves reports whether a path from the root of the tree exists, and has the anchor if one follows the path.
func resolves(t *testing.T, tree fs.FS, target string) bool {
	t.Helper()
	name, anchor, _ := strings.Cut(target, "#")
	if _, err := fs.Stat(tree, name); err != nil || anchor == "" {
		return err == nil
	}
	text := fenced.ReplaceAllString(read(t, tree, name), "")
	return strings.Contains(text, fmt.Sprintf(`<a id=%q>`, anchor)) ||
		slices.ContainsFunc(heading.FindAllStringSubmatch(text, -1), func(h []string) bool {
			return anchor == strings.ReplaceAll(strings.ToLower(notInAnchor.ReplaceAllString(h[1], "")), " ", "-")
		})
}

// links returns the relative links of a page, as written and as paths from the root. Links in code are examples.
func links(t *testing.T, tree fs.FS, page string) (written, full []string) {
	t.Helper()
	text := code.ReplaceAllString(fenced.ReplaceAllString(read(t, tree, page), ""), "")
	for _, match := range link.FindAllStringSubmatch(text, -1) {
		target := match[1] + match[2]
		fromRoot := path.Join(path.Dir(page), target)
		switch target[0] {
		case '#':
			fromRoot = page + target
		case '/':
			fromRoot = target[1:]
		}
		if !strings.Contains(target, ":") {
			written, full = append(written, target), append(full, fromRoot)
		}
	}
	return written, full
}

// brokenLinks returns "page: target" for each relative link that leads nowhere.
func brokenLinks(t *testing.T, tree fs.FS) (broken []string) {
	t.Helper()
	for _, page := range filesIn(t, tree, []string{"."}, ".md") {
		written, full := links(t, tree, page)
		for i := range full {
			if !resolves(t, tree, full[i]) {
				broken = append(broken, page+": "+written[i])
			}
		}
	}
	return broken
}

func TestLinksResolve(t *testing.T) {
	for _, broken := range brokenLinks(t, repository) {
		t.Errorf("%s leads nowhere", broken)
	}
}

func TestBrokenLinksAreFound(t *testing.T) {
	tree := fstest.MapFS{
		"README.md": {Data: []byte("[a](docs/a.md#the-explain-command) [b](docs/a.md#old) [c](docs) [d](https://example.com/x)\n" +
			"[e](docs/gone.md) [f](docs/a.md#comment) [g](#nothing) `[h](example)`\n\n[i]: missing.md\n")},
		"docs/a.md": {Data: []byte("# <a id=\"old\"></a>The `explain` command\n```\n# comment\n[j](example)\n```\n" +
			"[k](../README.md) [l](/README.md) [m](README.md \"title\")\n")},
	}
	want := []string{
		"README.md: docs/gone.md", "README.md: docs/a.md#comment", "README.md: #nothing", "README.md: missing.md",
		"docs/a.md: README.md",
	}
	if diff := cmp.Diff(want, brokenLinks(t, tree)); diff != "" {
		t.Error(diff)
	}
}

const releasedLinks = "test/docs/testdata/released-links.txt"

var record = flag.Bool("record", false, "add the present pages and links to "+releasedLinks+", at a release")

// Alerts in running clusters, and copies of earlier documentation, still carry these links.
func TestReleasedLinksResolve(t *testing.T) {
	released := strings.Fields(read(t, repository, releasedLinks))
	for _, target := range released {
		if !resolves(t, repository, target) {
			t.Errorf("%s was released and leads nowhere: keep the file, or add <a id=...></a> to the new heading", target)
		}
	}
	if !*record {
		return
	}
	for _, page := range filesIn(t, repository, []string{"."}, ".md") {
		_, full := links(t, repository, page)
		released = append(append(released, page), full...)
	}
	for _, name := range codeFiles(t) {
		released = append(released, mention.FindAllString(read(t, repository, name), -1)...)
	}
	// Links to code are no promise.
	released = slices.DeleteFunc(released, func(target string) bool { return !strings.Contains(target, ".md") })
	slices.Sort(released)
	if err := os.WriteFile("../../"+releasedLinks, []byte(strings.Join(slices.Compact(released), "\n")+"\n"), 0o644); err != nil {
		t.Fatal(err)
	}
}

func codeFiles(t *testing.T) []string {
	t.Helper()
	return filesIn(t, repository, append([]string{"bindata", "hack", "lab", "manifests"}, product...), ".go", ".gohtml", ".sh", ".yaml")
}

func TestPagesThatCodeAndAlertsNameExist(t *testing.T) {
	for _, name := range codeFiles(t) {
		for _, target := range mention.FindAllString(read(t, repository, name), -1) {
			if !resolves(t, repository, target) {
				t.Errorf("%s names %s, which leads nowhere", name, target)
			}
		}
	}
}
