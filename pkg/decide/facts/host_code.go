package facts

// HostCode says why etcd does not run on a host. Hosts send it to operators of other releases, so a value is never renamed or
// given another meaning. A reader shows a code that it does not know, and decides nothing from it.
type HostCode string

// The values of HostCode. The empty one means that the host reports nothing.
const (
	// HostStarting: nothing is in the way. etcd starts, joins, or sets old data aside first.
	HostStarting HostCode = "Starting"
	// HostDisabled: an administrator ran disable-etcd.sh.
	HostDisabled HostCode = "Disabled"
	// HostDiskFull and HostDiskNotWritable are about the file system of the data directory.
	HostDiskFull        HostCode = "DiskFull"
	HostDiskNotWritable HostCode = "DiskNotWritable"
	// HostDataNotMounted: the data directory was a mount point at the last start, and is not one now.
	HostDataNotMounted HostCode = "DataNotMounted"
	// HostDataOfAnotherCluster: the data is not of the cluster that answers, and nothing says which one is right.
	HostDataOfAnotherCluster HostCode = "DataOfAnotherCluster"
	// HostDataLost and HostDataDamaged: the host cannot start the member that is listed for it, and asks for its removal.
	HostDataLost    HostCode = "DataLost"
	HostDataDamaged HostCode = "DataDamaged"
	// HostWaitsForSilentHosts: a backup may have been restored on a host that does not answer.
	HostWaitsForSilentHosts HostCode = "WaitingForSilentHosts"
	// HostWaitsForLaterCluster: another host has later data of another cluster.
	HostWaitsForLaterCluster HostCode = "WaitingForLaterCluster"
	// HostWaitsForQuorum: the host has no usable data, and no endpoint returns a member list.
	HostWaitsForQuorum HostCode = "WaitingForQuorum"
	// HostWaitsForRoom: the disk has no room for the database of a new member.
	HostWaitsForRoom HostCode = "WaitingForRoom"
	// HostWaitsToBeAdded: the operator has not added a member for the host yet.
	HostWaitsToBeAdded HostCode = "WaitingToBeAdded"
	// HostStartFailed is any other error before etcd starts. The message has the cause.
	HostStartFailed HostCode = "StartFailed"
)
