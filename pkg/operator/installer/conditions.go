package installer

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	operatorv1 "github.com/openshift/api/operator/v1"
	applyoperatorv1 "github.com/openshift/client-go/operator/applyconfigurations/operator/v1"
	"github.com/openshift/library-go/pkg/operator/condition"
)

// conditions are those of library-go's installer controller, word for word: alerts and tests look for them.
func conditions(statuses []operatorv1.NodeStatus, latest int32) []operatorv1.OperatorCondition {
	failing := 0
	at, errors := map[int32]int{}, []string(nil)
	for _, s := range statuses {
		at[s.CurrentRevision]++
		// library-go compares with the target. A node without a voter has none, and one that failed has none either.
		if s.CurrentRevision != latest && s.LastFailedRevision == latest && latest != 0 {
			failing++
			errors = append(errors, s.LastFailedRevisionErrors...)
		}
	}
	available, progressing := len(statuses)-at[0], len(statuses)-at[latest]
	var parts []string
	for _, revision := range slices.Sorted(maps.Keys(at)) {
		nodes := "node is"
		if at[revision] > 1 {
			nodes = "nodes are"
		}
		parts = append(parts, fmt.Sprintf("%d %s at revision %d", at[revision], nodes, revision))
	}
	if progressing > 0 && at[latest] == 0 {
		parts = append(parts, fmt.Sprintf("0 nodes have achieved new revision %d", latest))
	}
	description := strings.Join(parts, "; ")
	all := []operatorv1.OperatorCondition{
		{Type: condition.StaticPodsAvailableConditionType, Status: operatorv1.ConditionTrue, Message: fmt.Sprintf("%d nodes are active; %s", available, description)},
		{Type: condition.NodeInstallerProgressingConditionType, Status: operatorv1.ConditionTrue, Message: description},
		{Type: condition.NodeInstallerDegradedConditionType, Status: operatorv1.ConditionFalse},
	}
	if available == 0 {
		all[0].Status, all[0].Reason = operatorv1.ConditionFalse, "ZeroNodesActive"
	}
	if progressing == 0 {
		all[1].Status, all[1].Reason = operatorv1.ConditionFalse, "AllNodesAtLatestRevision"
	}
	if failing > 0 {
		all[2] = operatorv1.OperatorCondition{
			Type: condition.NodeInstallerDegradedConditionType, Status: operatorv1.ConditionTrue, Reason: "InstallerPodFailed",
			Message: fmt.Sprintf("%d nodes are failing on revision %d:\n%s", failing, latest, strings.Join(errors, "\n")),
		}
	}
	return all
}

// applied is the whole list of nodes with its conditions: the API refuses a list that leaves an entry out.
func applied(statuses []operatorv1.NodeStatus, latest int32) *applyoperatorv1.StaticPodOperatorStatusApplyConfiguration {
	status := applyoperatorv1.StaticPodOperatorStatus()
	for _, c := range conditions(statuses, latest) {
		status.WithConditions(applyoperatorv1.OperatorCondition().WithType(c.Type).WithStatus(c.Status).WithReason(c.Reason).WithMessage(c.Message))
	}
	for _, s := range statuses {
		entry := applyoperatorv1.NodeStatus().WithNodeName(s.NodeName).
			WithCurrentRevision(s.CurrentRevision).WithTargetRevision(s.TargetRevision).
			WithLastFailedRevision(s.LastFailedRevision).WithLastFailedReason(s.LastFailedReason).
			WithLastFailedCount(s.LastFailedCount).WithLastFallbackCount(s.LastFallbackCount).
			WithLastFailedRevisionErrors(s.LastFailedRevisionErrors...)
		if s.LastFailedTime != nil {
			entry.WithLastFailedTime(*s.LastFailedTime)
		}
		status.WithNodeStatuses(entry)
	}
	return status
}
