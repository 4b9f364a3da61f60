package mustgather

import (
	"bytes"
	"cmp"
	"errors"

	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/etcdctl"
)

// etcd parses the files of etcd_info into o, and returns them as one reading.
func (g *gathering) etcd(o *etcdctl.Output) observe.Etcd {
	hasList := g.info(memberList, func(text []byte) (err error) {
		if o.ClusterID, o.Members, err = etcdctl.MemberList(text); err != nil {
			if o.Members = etcdctl.PlainMemberList(text); len(o.Members) > 0 {
				return nil
			}
		}
		return err
	})
	o.Whole.Statuses = g.info(endpointStatus, func(text []byte) (err error) {
		o.Statuses, err = etcdctl.Status(text)
		return err
	})
	// A table has no cluster ID, which must not look like that of another cluster.
	for i := range o.Statuses {
		if s := &o.Statuses[i]; hasList && s.MemberID != 0 {
			o.ClusterID, s.ClusterID = cmp.Or(o.ClusterID, s.ClusterID), cmp.Or(s.ClusterID, o.ClusterID)
		}
	}
	o.Whole.Health = g.info(endpointHealth, func(text []byte) (err error) {
		o.Health, err = etcdctl.Health(text)
		return err
	})
	o.Whole.Alarms = g.info(alarmList, func(text []byte) (err error) {
		// sos keeps the errors of a command, so an empty file is an empty list.
		if g.layout == hosts && len(text) == 0 {
			return nil
		}
		var cluster uint64
		if cluster, o.Alarms, err = etcdctl.Alarms(text); err == nil && o.ClusterID != 0 && cluster != 0 && cluster != o.ClusterID {
			err = errors.New("it is not the alarm list of this etcd cluster")
		}
		return err
	})
	switch {
	case hasList && o.ListOfMinority():
		g.useless[memberList] = "etcd_info/member_list.json is of another cluster than most endpoints"
	case hasList && g.masked:
		g.useless[memberList] = "the addresses in etcd_info/member_list.json are masked"
	default:
		return o.Reading()
	}
	return observe.Etcd{}
}

// info parses a file of etcdctl, and reports whether it is there and whole. Of several hosts, the first that has it counts.
func (g *gathering) info(part string, parse func([]byte) error) bool {
	for i, file := range g.items[part] {
		err := parse(file.text)
		if err == nil {
			for _, other := range g.items[part][i+1:] {
				if !bytes.Equal(other.text, file.text) {
					g.passedOver = append(g.passedOver, other.file)
				}
			}
			return true
		}
		if g.layout != hosts || i == len(g.items[part])-1 {
			g.fail(part, file.file, err)
			break
		}
	}
	return false
}
