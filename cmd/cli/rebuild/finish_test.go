package rebuild

import (
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
)

// The backup has revision 10, and Nodes a to d. The first host has the name of a, and c may have rejoined etcd.
func TestFinishOnAHostWithAnOldName(t *testing.T) {
	_, key, _ := ed25519.GenerateKey(nil)
	der, err := x509.CreateCertificateRequest(rand.Reader, &x509.CertificateRequest{Subject: pkix.Name{CommonName: "system:node:a"}}, key)
	if err != nil {
		t.Fatal(err)
	}
	request := func(name, version string) string {
		return fmt.Sprintf(`{"metadata":{"name":%q,"resourceVersion":%q},"spec":{"request":%s,"username":%q,`+
			`"signerName":"kubernetes.io/kube-apiserver-client-kubelet"}}`, name, version, asJSON(pem.EncodeToMemory(&pem.Block{Bytes: der})), bootstrapper)
	}
	const restored = "1000000020"
	for membersWritten, want := range map[string]string{
		"9":      "Node a was deleted.\nNode b was deleted.\nNode c was deleted.\nCertificate request new of a was approved.\n",
		restored: "Node a was deleted.\nNode b was deleted.\nCertificate request new of a was approved.\n",
	} {
		answers := map[string]string{
			"a": `{"metadata":{"uid":"a"},"status":{"conditions":[{"type":"Ready","status":"True","lastHeartbeatTime":"2026-01-01T00:00:00Z"}]}}`,
			"b": `{"metadata":{"uid":"b"}}`, "c": `{"metadata":{"uid":"c"}}`, "d": `{"metadata":{"uid":"created-again"}}`,

			"leases":                     `{"metadata":{"resourceVersion":"` + restored + `"},"items":[{"metadata":{"name":"b","resourceVersion":"10"}}]}`,
			"certificatesigningrequests": `{"items":[` + request("old", "10") + `,` + request("new", restored) + `]}`,
			"etcd-members":               `{"metadata":{"resourceVersion":"` + membersWritten + `"},"data":{"1":"{\"name\":\"c\"}"}}`,
			"kube-system":                `{"metadata":{"uid":"ours"}}`,
			"approval":                   `{}`,
			"w":                          `{"metadata":{"labels":{"node-role.kubernetes.io/worker":""}}}`,
		}
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if answer, has := answers[path.Base(r.URL.Path)]; has {
				w.Header().Set("Content-Type", "application/json")
				fmt.Fprint(w, answer)
			} else {
				http.NotFound(w, r)
			}
		}))
		defer server.Close()
		directory := t.TempDir()
		text := asJSON(record{UID: "ours", Revision: 10, Nodes: map[string]types.UID{"a": "a", "b": "b", "c": "c", "d": "d"}})
		if err := os.WriteFile(filepath.Join(directory, recordFile), text, 0o600); err != nil {
			t.Fatal(err)
		}
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		var out strings.Builder
		if err := Finish(ctx, &rest.Config{Host: server.URL}, directory, "w", &out); !strings.Contains(fmt.Sprint(err), "w is a worker") {
			t.Fatalf("with a worker's name: got %q, %v", out.String(), err)
		}
		if err := Finish(ctx, &rest.Config{Host: server.URL}, directory, "a", &out); err != nil || out.String() != want {
			t.Errorf("with members of revision %s: got %q, %v", membersWritten, out.String(), err)
		}
		if r, err := readRecord(directory); fmt.Sprint(r.Highest) != restored {
			t.Errorf("the next rebuild would not know this revision: %+v, %v", r, err)
		}
		for _, other := range []record{{UID: "theirs", Nodes: map[string]types.UID{"b": "b"}}, {Nodes: map[string]types.UID{"a": "theirs"}}} {
			out.Reset()
			err := errors.Join(other.save(directory), Finish(ctx, &rest.Config{Host: server.URL}, directory, "a", &out))
			if err == nil || !strings.Contains(err.Error(), "another cluster") || out.Len() > 0 {
				t.Errorf("with %+v: got %q, %v", other, out.String(), err)
			}
		}
	}
}
