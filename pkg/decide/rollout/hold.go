package rollout

import (
	"slices"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// Held reports whether installs are left, and all of them wait for an administrator's hold (rule R20.2).
func (d *Decision) Held() bool {
	return d.Hold == "" && len(d.Install) > 0 &&
		!slices.ContainsFunc(d.Install, func(n NodePermission) bool { return n.Reason != reason.InstallHeld })
}
