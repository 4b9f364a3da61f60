package docs

import (
	"io/fs"
	"regexp"
	"strings"
	"testing"
)

// notPlayed has parts of the manual's commands that `make test-manual` does not run as they stand, and why not.
var notPlayed = map[string]string{
	"podman ":                       "the lab has no container engine",
	"aws ":                          "the tests create their buckets through the S3 API",
	"oc adm release new":            "it needs a release image",
	"oc adm release info -a":        "it needs a release image",
	"oc adm upgrade":                "it needs a release image; manual-upgrade sets the same field",
	"oc --kubeconfig=DIR/auth":      "it needs openshift-install",
	"crictl":                        "the lab's hosts have no crictl",
	"oc debug node/":                "it needs OpenShift's tools image",
	"ssh core@":                     "the lab's hosts have no ssh; asleep-too-long runs the same subcommand",
	"oc etcd explain [":             "it is a synopsis",
	"--context prod":                "the lab has one context; the plugin's integration tests have several",
	"--from-dir must-gather.tar.gz": "it needs OpenShift's must-gather image; the tests of explain read archives",
	"oc edit ":                      "it opens an editor; three-to-five-and-back makes the same change",
	"oc adm drain ":                 "it needs a lab without Machines; user-provisioned drains a node",
	"oc delete node ":               "it needs a lab without Machines; operator-loses-its-node deletes a Node",
	"etcd-member readdress":         "new-addresses runs it, with the lab's addresses",
	"start-etcd-now.sh":             "power-cut-and-lost-hosts runs the subcommand behind it",
	"etcd-member.previous":          "a host has that binary only after an upgrade",
	"machines.cluster.x-k8s.io":     "it needs Cluster API; cluster-api-escape-hatch removes the same hooks",
	`{"authoritativeAPI":`:          "no migration gets stuck in the lab",
	"--dry-run --at latest s3://":   "it asks a terminal for the key; restore-from-the-bucket adds --identity",
	"etcd-offsite-before-restore":   "that ConfigMap exists only if a restore has rolled back the off-site settings",
}

func TestScenariosRunTheCommandsOfTheManual(t *testing.T) {
	readAll := func(patterns ...string) (text string) {
		for _, pattern := range patterns {
			paths, _ := fs.Glob(repository, pattern)
			for _, path := range paths {
				text += read(t, repository, path)
			}
		}
		return text
	}
	const scenarios = "lab/internal/scenarios/scenario/builtin/"
	played := strings.ReplaceAll(readAll(scenarios+"manual-*", scenarios+"*-from-the-bucket.yaml"), "$$", "$")
	command := regexp.MustCompile(`(?m)^ {4,}((?:oc|sudo|jq|ssh|podman|aws|age-keygen|openssl|image=\S+) .*?)(?: {3,}# .*)?$`)
	placeholder := regexp.MustCompile(`\b(NODE\d?|NAME|TIME|RANGE|OLD|NEW|IMAGE|VERSION|RESOURCE|IP)\b`)
	excused := map[string]bool{}
	for _, match := range command.FindAllStringSubmatch(readAll("README.md", "docs/*.md"), -1) {
		pattern := regexp.MustCompile(placeholder.ReplaceAllLiteralString(regexp.QuoteMeta(match[1]), `\S+`) + `\s`)
		accounted := pattern.MatchString(played)
		for part := range notPlayed {
			if strings.Contains(match[1], part) {
				excused[part], accounted = true, true
			}
		}
		if !accounted {
			t.Errorf("no scenario of `make test-manual` runs: %s", match[1])
		}
	}
	for part := range notPlayed {
		if !excused[part] {
			t.Errorf("the manual has no command with %q", part)
		}
	}
}
