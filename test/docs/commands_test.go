package docs

import (
	"regexp"
	"strings"
	"testing"
)

// notPlayed has parts of the commands that the scenarios of the manual do not run, and why not.
var notPlayed = map[string]string{
	"crictl":                        "the lab's hosts have no crictl",
	"oc debug node/":                "the lab's hosts run no debug pods",
	"oc edit ":                      "it opens an editor; three-to-five-and-back makes the same change",
	"oc adm drain ":                 "user-provisioned drains a node",
	"oc delete node ":               "operator-loses-its-node deletes a Node",
	"etcd-member readdress":         "new-addresses runs it, with the lab's addresses",
	"start-etcd-now.sh":             "power-cut-and-lost-hosts runs the subcommand behind it",
	"disable-etcd.sh":               "disabled-and-forgotten disables a member",
	"etcd-member.previous":          "a host has that binary only after an upgrade",
	"annotate machines.cluster.x-k": "cluster-api-escape-hatch removes the same hooks",
	`{"authoritativeAPI":`:          "no migration gets stuck in the lab",
}

func TestScenariosRunTheCommandsOfTheManual(t *testing.T) {
	const scenarios = "lab/internal/scenarios/scenario/builtin/manual-"
	played := read(t, repository, scenarios+"routine.yaml") + read(t, repository, scenarios+"recovery.yaml") +
		read(t, repository, scenarios+"journal.yaml")
	played = strings.ReplaceAll(played, "$$", "$")
	// A take-over and an installation need a registry and OpenShift's own tools.
	_, manual, found := strings.Cut(read(t, repository, "docs/install.md"), "</a>Roll back to the stock operator\n")
	if !found {
		t.Fatal("docs/install.md has no section on the rollback")
	}
	for page := range strings.FieldsSeq("backups certificates concepts operating recover replace-machine restore security troubleshooting") {
		manual += read(t, repository, "docs/"+page+".md")
	}
	command := regexp.MustCompile(`(?m)^ {4,}((?:oc|sudo|jq) .*?)(?:    # .*)?$`)
	placeholder := regexp.MustCompile(`\b(NODE\d?|NAME|TIME|OLD|NEW)\b`)
	excused := map[string]bool{}
	for _, match := range command.FindAllStringSubmatch(manual, -1) {
		pattern := regexp.MustCompile(placeholder.ReplaceAllLiteralString(regexp.QuoteMeta(match[1]), `\S+`) + `\s`)
		accounted := pattern.MatchString(played)
		for part := range notPlayed {
			if strings.Contains(match[1], part) {
				excused[part], accounted = true, true
			}
		}
		if !accounted {
			t.Errorf("no scenario %s* runs: %s", scenarios, match[1])
		}
	}
	for part := range notPlayed {
		if !excused[part] {
			t.Errorf("the manual has no command with %q", part)
		}
	}
}
