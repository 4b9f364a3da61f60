package explain

import "github.com/openshift/cluster-etcd-operator/pkg/decide"

// holds returns the administrator's hold annotations, in force or not (rule R20.4).
func (b *builder) holds() (all []Hold) {
	for _, h := range b.view.AdminHolds() {
		f := decide.AboutHold(h)
		all = append(all, Hold{Finding: b.finding(f), Unblock: f.Unblock()})
	}
	return all
}
