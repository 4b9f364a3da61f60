package revisions

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/rollout"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

// WithVersion adds to a controller that it lets ClusterOperator etcd show this release's versions, and is Progressing until
// then (rule R15.5). A condition of its own would stay True after a rollback to a release that does not know it.
// lackBuild names the voters' nodes that do not have this build of etcd-member.
func WithVersion(controller pass.Controller, c Config, operator, operand string, lackBuild func(*pass.Pass) []string) pass.Controller {
	act := controller.Act
	controller.Act = func(ctx context.Context, p *pass.Pass) pass.Result {
		r := act(ctx, p)
		if c.Versions.GetVersions()["operator"] == operator {
			return r
		}
		switch waits := versionWaitsFor(p, c.LatestHasPod(p), lackBuild); {
		case waits == "":
			c.Versions.SetVersion(instance, operand)
			c.Versions.SetVersion("operator", operator)
		case p.Snapshot.VersionCurrent == facts.Unknown:
			r.Unread = true
		case p.Upgrading():
			r.Progress = append(slices.Clip(r.Progress),
				pass.Line{Reason: "Upgrading", Text: fmt.Sprintf("the upgrade to %s is waiting %s", operator, waits)})
		}
		return r
	}
	return controller
}

// versionWaitsFor is empty once the version may be shown.
func versionWaitsFor(p *pass.Pass, latestHasPod bool, lackBuild func(*pass.Pass) []string) string {
	view := facts.NewView(&p.Snapshot)
	if !rollout.MayShowVersion(view, latestHasPod, false) {
		return "until every voter is healthy and runs the etcd pod of that release"
	}
	if nodes := lackBuild(p); p.Upgrading() && len(nodes) > 0 {
		return "until the new etcd-member is installed on " + strings.Join(nodes, ", ") +
			"; a node gets it while it is Ready and not on hold, and all desired voters are healthy"
	}
	if !rollout.MayShowVersion(view, latestHasPod, p.Upgrading()) {
		return "for the data consistency check"
	}
	return ""
}
