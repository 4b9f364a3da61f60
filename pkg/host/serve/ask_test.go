package serve

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient/etcdclienttest"
)

func TestTheClientTellsAnAnswerFromAMissingRouteAndFromRubbish(t *testing.T) {
	authority, file := etcdclienttest.NewAuthority(t), filepath.Join(t.TempDir(), "members")
	files := etcdclienttest.WriteFiles(t, t.TempDir(), authority.Issue(t, "a", loopback), authority)
	url := serveOn(t, Config{TLS: files, Patience: time.Minute, Files: map[string]string{"/members": file}, PrivateFiles: true})
	address := strings.TrimPrefix(url, "https://")
	if _, err := AskMembers(t.Context(), address, files); !errors.Is(err, ErrNotFound) || !strings.Contains(err.Error(), address) {
		t.Errorf("without the file: %v", err)
	}
	for answer, valid := range map[string]bool{`[{"id":31,"name":"a"}]`: true, `[{"id":31,`: false, "": false, "<html>": false} {
		if err := os.WriteFile(file, []byte(answer), 0o600); err != nil {
			t.Fatal(err)
		}
		members, err := AskMembers(t.Context(), address, files)
		if (err == nil) != valid || errors.Is(err, ErrNotFound) || valid && (len(members) != 1 || members[0].ID != 31) {
			t.Errorf("%q: got %v, %v", answer, members, err)
		}
	}
}
