package conditions

import "github.com/openshift/cluster-etcd-operator/pkg/internal/timeouts"

// Groups are the sections of docs/conditions.md. After a change, run `make update`.
var Groups = []Group{
	{"Members and machines", []Entry{
		{"EtcdMembersAvailable", criticalIfFalse, Stock | Published,
			"etcd has quorum. The message counts the available members; the [`etcd-members` ConfigMap](file-formats.md#configmaps) has " +
				"the details"},
		{"EtcdMembersDegraded", warnIfTrue, Stock | Urgent | FollowsRestart | Published,
			"a member [cannot carry the quorum](troubleshooting.md#a-member-cannot-carry-the-quorum), or is unhealthy and not starting. " +
				"If its host knows the cause, the message has the cause and the remedy"},
		{"EtcdMembersProgressing", noteIfTrue, Stock | Published,
			"a member has not started or is starting, its Node is missing, or a host reports why it cannot join"},
		{"EtcdPeerLinksDegraded", warnIfTrue, Urgent | Lasting | Published,
			"a member has been unable to [connect to port 2380 of another](troubleshooting.md#a-link-between-members-is-broken) for " +
				timeouts.Text(timeouts.LinkBroken) + ", although both run, or the link is too poor for Raft. The message has one " +
				"line for each direction, with the fault. A line stays until the link has worked for " + timeouts.Text(timeouts.CarryWindow/2) +
				" to " + timeouts.Text(timeouts.CarryWindow) + ", or one end is down or removed"},
		{"EtcdMembersControllerDegraded", warnIfTrue, Stock | Published, "the operator cannot read something that it needs"},
		{"ClusterMemberControllerProgressing", noteIfTrue, Published,
			"a member is being added, promoted, removed or given a new peer URL, or is waiting for that"},
		{"ClusterMemberControllerDegraded", warnIfTrue, Stock | FollowsRestart | Published, ""},
		{"MachineDeletionHooksControllerProgressing", noteIfTrue, Published,
			"a hook, a drain or a cordoned node holds a deleting Machine, a hook cannot protect its Machine, or a Machine is migrating " +
				"to or from Cluster API"},
		{"MachineDeletionHooksControllerDegraded", warnIfTrue, Stock | Published, ""},
		{"GuardControllerProgressing", noteIfTrue, Routine | Published, "drains are blocked"},
		{"GuardControllerDegraded", warnIfTrue, Stock | FollowsRestart | Published, ""},
		{"EtcdWorkerHasControlPlaneLabel", neutral, 0,
			"a Node has a control-plane label, but a worker's Machine; see [a wrong label](security.md#a-wrong-label)"},
		{"EtcdVoterCountEven", neutral, 0, "the number of voters is even; the message names the setting"},
		{"EtcdQuorumInOneZone", neutral, 0,
			"one [zone](replace-machine.md#roles-and-zones) holds a quorum of voters that were spread over zones before"},
		{"EtcdGrownFromSingleNode", neutral, 0, "three voters stay desired, although the install-config says 1"},
		{"EtcdDiskSlow", warnIfTrue, Optional | OfDisk,
			"a member's [disk is slow](operating.md#tune-for-slow-disks-or-networks). If it is the leader's, the message says why " +
				"leadership has not moved. Unknown while a host reports no sync times"},
		{"LeaderControllerDegraded", warnIfTrue, 0, "moving leadership away from a slow disk or a broken link failed"},
		{"EtcdEndpointsDegraded", warnIfTrue, Stock | FollowsRestart, "the `etcd-endpoints` ConfigMap cannot be updated"},
		{"EtcdRunningInCluster", neutral, Stock, "etcd no longer needs the bootstrap member; that member is gone"},
		{"EtcdBootstrapMemberRemoved", neutral, Stock, ""},
	}},
	{"Rollouts and certificates", []Entry{
		{"TargetConfigControllerProgressing", noteIfTrue, 0, "a setting is invalid, or cannot be applied"},
		{"TargetConfigControllerDegraded", warnIfTrue, Stock, ""},
		{"ConfigObservationDegraded", warnIfTrue, Stock, ""},
		{"RevisionControllerProgressing", noteIfTrue, 0,
			"a new revision is waiting, or cannot be created. With the Reason `Upgrading`, an upgrade is waiting for the etcd pods, for " +
				"the new `etcd-member` on the hosts that it names, or for the data consistency check"},
		{"RevisionControllerDegraded", warnIfTrue, Stock, ""},
		{"InstallerControllerProgressing", noteIfTrue, 0,
			"a node is installing a revision, or is waiting to; the message has one line for each node. Degraded also reports a build " +
				"that failed its smoke test"},
		{"InstallerControllerDegraded", warnIfTrue, Stock, ""},
		{"NodeInstallerProgressing", noteIfTrue, Stock, "not every node runs the latest revision"},
		{"NodeInstallerDegraded", warnIfTrue, Stock, "an installer pod failed. The message quotes its error"},
		{"StaticPodsAvailable", criticalIfFalse, Stock, "at least one node has a revision installed"},
		{"ComparisonControllerProgressing", noteIfTrue, 0, "the voters hold different data, or cannot be compared"},
		{"ComparisonControllerDegraded", warnIfTrue, Lasting, ""},
		{"EtcdCertSignerControllerProgressing", noteIfTrue, Published,
			"a CA rotation or a certificate renewal is in progress, or is stuck"},
		{"EtcdCertSignerControllerDegraded", warnIfTrue, Stock | Published, ""},
		{"EtcdHoldInForce", neutral, 0,
			"a [hold](operating.md#hold-back-restarts) is in force, until the time in the message; its annotation is invalid"},
		{"EtcdHoldDegraded", warnIfTrue, 0, ""},
		{"EtcdRotationOverridesHold", neutral, 0, "an urgent CA rotation ignores holds"},
	}},
	{"Backups and space", []Entry{
		{"EtcdBackupsCurrent", noteIfFalse, 0,
			"hourly backups are current. The message lists the last backup and test restore of each node, and then the cause of any " +
				"failure"},
		{"EtcdBackupsDegraded", warnIfTrue, Lasting | Published, "backups or test restores have been failing"},
		{"EtcdBackupHistoryShort", noteIfTrue, 0, "a node has room for less than a day of backups"},
		{"EtcdOffsiteBackupsCurrent", noteIfFalse, Optional,
			"[off-site copies](offsite.md) are current. It is False with the cause if an upload has failed, and Unknown if there are " +
				"none"},
		{"EtcdJournalCurrent", noteIfFalse, Optional,
			"each voter records its [journal](backups.md#the-journal). The message says how far back that reaches. It is False with the " +
				"cause after a lag of one host, a gap on all, or without room for " + timeouts.Text(timeouts.JournalTarget) +
				", and Unknown while a voter reports none"},
		{"OffsiteBackupControllerDegraded", warnIfTrue, Lasting, "the operator cannot prepare the off-site settings for the hosts"},
		{"EtcdBackupControllerDegraded", warnIfTrue, Lasting, "the operator cannot process `EtcdBackup` requests"},
		{"PeriodicBackupControllerDegraded", warnIfTrue, Stock | Lasting,
			"the schedule of a `Backup` is invalid, or its backups have been failing"},
		{"EtcdDatabaseFillsUp", warnIfTrue, 0, "the database will soon be full. The message says when, and what fills it"},
		{"DefragControllerProgressing", noteIfTrue, Routine, "a defragmentation is running or waiting; one has failed"},
		{"DefragControllerDegraded", warnIfTrue, Stock | FollowsRestart, ""},
		{"DefragControllerDisabled", neutral, Stock,
			"there are fewer than three voters, or the `etcd-disable-defrag` ConfigMap exists. It follows the ConfigMap within about " +
				timeouts.Text(timeouts.DefragmentationSwitch)},
	}},
	{"Others", []Entry{
		{"EtcdRestoreProgressing", noteIfTrue, 0, "a [restored cluster](#restores) is regaining its members"},
		// A stranger at an old address makes it Unknown, and must not block upgrades.
		{"EtcdFormerClusterDegraded", warnIfTrue, NoInertia | Urgent | UnknownPasses,
			"there is a [split brain](restore.md#avoid-a-split-brain) after a restore. It is Unknown if the operator cannot rule one " +
				"out; the ClusterOperator then shows the message, and is not Degraded"},
		{"EtcdRestoreDegraded", warnIfTrue, 0, "the `etcd-restore` ConfigMap cannot be written"},
		{"ExplanationControllerDegraded", warnIfTrue, 0, "the `etcd-explanation` ConfigMap cannot be written"},
		{"OperatorDeploymentControllerDegraded", warnIfTrue, 0,
			"the operator cannot [adapt its Deployment](rules.md#r10-9) or, with the reason `UpgradeOverridden`, [an upgrade needs a " +
				"command from you](install.md#upgrades)"},
		{"DelayedBootstrapControllerDegraded", warnIfTrue, 0,
			"the operator cannot record that the bootstrap host will become a node"},
		{"NodeControllerDegraded", warnIfTrue, Stock | FollowsRestart, "a control-plane Node is not Ready"},
		{"StaticPodsDegraded", warnIfTrue, Stock | FollowsRestart,
			"a container of an etcd pod does not run. A new pod has a minute to create them"},
		{"BackingResourceControllerDegraded", warnIfTrue, Stock | Kept,
			"the stock operator runs. This one keeps them False, because OpenShift's tests require them"},
		{"BootstrapTeardownDegraded", warnIfTrue, Stock | Kept, ""},
		{"ClusterMemberRemovalControllerDegraded", warnIfTrue, Stock | Kept | Published, ""},
		{"EnvVarControllerDegraded", warnIfTrue, Stock | Kept, ""},
		{"EtcdStaticResourcesDegraded", warnIfTrue, Stock | Kept, ""},
		{"FSyncControllerDegraded", warnIfTrue, Stock | Kept | OfDisk, ""},
		{"ResourceSyncControllerDegraded", warnIfTrue, Stock | Kept, ""},
		{"ScriptControllerDegraded", warnIfTrue, Stock | Kept, ""},
	}},
}
