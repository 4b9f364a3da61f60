package mustgather

import (
	"errors"

	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/etcdctl"
)

// etcd parses the files of etcd_info into o, and returns them as one reading.
func (g *gathering) etcd(o *etcdctl.Output) observe.Etcd {
	hasList := g.info(memberList, func(text []byte) (err error) {
		o.ClusterID, o.Members, err = etcdctl.MemberList(text)
		return err
	})
	o.Whole.Statuses = g.info(endpointStatus, func(text []byte) (err error) {
		o.Statuses, err = etcdctl.Status(text)
		return err
	})
	o.Whole.Health = g.info(endpointHealth, func(text []byte) (err error) {
		o.Health, err = etcdctl.Health(text)
		return err
	})
	o.Whole.Alarms = g.info(alarmList, func(text []byte) (err error) {
		var cluster uint64
		if cluster, o.Alarms, err = etcdctl.Alarms(text); err == nil && hasList && cluster != o.ClusterID {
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

// info parses a file of etcd_info, and reports whether it is there and whole.
func (g *gathering) info(part string, parse func([]byte) error) bool {
	if len(g.items[part]) == 0 {
		return false
	}
	file := g.items[part][0]
	err := parse(file.text)
	if err != nil {
		g.fail(part, file.file, err)
	}
	return err == nil
}
