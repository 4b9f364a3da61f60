package reason

import (
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/internal/timeouts"
)

// Rule is the id of a rule of docs/rules.md, such as "R6.3".
type Rule string

// The rules that decisions cite.
const (
	R1_3   Rule = "R1.3"
	R1_5   Rule = "R1.5"
	R1_6   Rule = "R1.6"
	R2_2   Rule = "R2.2"
	R2_3   Rule = "R2.3"
	R3     Rule = "R3"
	R4_1   Rule = "R4.1"
	R4_2   Rule = "R4.2"
	R4_3   Rule = "R4.3"
	R4_4   Rule = "R4.4"
	R4_6   Rule = "R4.6"
	R4_7   Rule = "R4.7"
	R4_10  Rule = "R4.10"
	R4_11  Rule = "R4.11"
	R5     Rule = "R5"
	R5_1   Rule = "R5.1"
	R5_2   Rule = "R5.2"
	R5_3   Rule = "R5.3"
	R5_5   Rule = "R5.5"
	R5_7   Rule = "R5.7"
	R6     Rule = "R6"
	R6_1   Rule = "R6.1"
	R6_2   Rule = "R6.2"
	R6_3   Rule = "R6.3"
	R6_4   Rule = "R6.4"
	R6_5   Rule = "R6.5"
	R6_9   Rule = "R6.9"
	R6_10  Rule = "R6.10"
	R7_1   Rule = "R7.1"
	R7_2   Rule = "R7.2"
	R7_4   Rule = "R7.4"
	R7_5   Rule = "R7.5"
	R8_1   Rule = "R8.1"
	R8_2   Rule = "R8.2"
	R8_4   Rule = "R8.4"
	R9_5   Rule = "R9.5"
	R10_1  Rule = "R10.1"
	R10_2  Rule = "R10.2"
	R10_4  Rule = "R10.4"
	R10_5  Rule = "R10.5"
	R10_6  Rule = "R10.6"
	R11    Rule = "R11"
	R12_7  Rule = "R12.7"
	R14_1  Rule = "R14.1"
	R14_3  Rule = "R14.3"
	R14_4  Rule = "R14.4"
	R14_6  Rule = "R14.6"
	R14_7  Rule = "R14.7"
	R14_9  Rule = "R14.9"
	R14_10 Rule = "R14.10"
	R15_2  Rule = "R15.2"
	R15_7  Rule = "R15.7"
	R16_1  Rule = "R16.1"
	R16_2  Rule = "R16.2"
	R16_3  Rule = "R16.3"
	R16_4  Rule = "R16.4"
	R16_6  Rule = "R16.6"
	R16_7  Rule = "R16.7"
	R16_8  Rule = "R16.8"
	R17_1  Rule = "R17.1"
	R17_2  Rule = "R17.2"
	R17_4  Rule = "R17.4"
	R17_5  Rule = "R17.5"
	R17_6  Rule = "R17.6"
	R17_9  Rule = "R17.9"

	R17_11 Rule = "R17.11"
	R17_13 Rule = "R17.13"
	R17_14 Rule = "R17.14"

	R18_1 Rule = "R18.1"
	R18_2 Rule = "R18.2"
	R18_3 Rule = "R18.3"
	R18_5 Rule = "R18.5"
	R19   Rule = "R19"
	R20_1 Rule = "R20.1"
	R20_2 Rule = "R20.2"
	R20_3 Rule = "R20.3"
	R20_4 Rule = "R20.4"
	R21_1 Rule = "R21.1"
	R21_2 Rule = "R21.2"
	R21_3 Rule = "R21.3"
	R21_4 Rule = "R21.4"
	R21_6 Rule = "R21.6"
)

// Reason is a stable CamelCase word for what is done or waited for; conditions, events, metrics and scripts show it.
type Reason string

// Facts.
const (
	MemberListUnknown    Reason = "MemberListUnknown"
	FactsContradict      Reason = "FactsContradict"
	MachineAPIUnknown    Reason = "MachineAPIUnknown"
	MachinesUnknown      Reason = "MachinesUnknown"
	NodesUnknown         Reason = "NodesUnknown"
	TopologyUnknown      Reason = "TopologyUnknown"
	ExternalEtcdUnknown  Reason = "ExternalEtcdUnknown"
	ExternalEtcdInCharge Reason = "ExternalEtcdInCharge"
	PeerURLUnreadable    Reason = "PeerURLUnreadable"
	OwnerAmbiguous       Reason = "OwnerAmbiguous"
	NodeRefContradicted  Reason = "NodeRefContradicted"
	MemberHealthUnknown  Reason = "MemberHealthUnknown"

	AlarmOfRemovedMember     Reason = "AlarmOfRemovedMember"
	MemberOfAnotherCluster   Reason = "MemberOfAnotherCluster"
	TooManyControlPlaneNodes Reason = "TooManyControlPlaneNodes"
	NodeIsWorker             Reason = "NodeIsWorker"
	EvenNumberOfVoters       Reason = "EvenNumberOfVoters"
	QuorumInOneZone          Reason = "QuorumInOneZone"
	TooFewMasters            Reason = "TooFewMasters"
)

// Membership: what is done.
const (
	MembershipAsExpected             Reason = "MembershipAsExpected"
	WaitingForNode                   Reason = "WaitingForNode"
	AddingLearner                    Reason = "AddingLearner"
	UpdatingPeerURL                  Reason = "UpdatingPeerURL"
	PromotingLearner                 Reason = "PromotingLearner"
	RemovingDeadMember               Reason = "RemovingDeadMember"
	RemovingReplacedMember           Reason = "RemovingReplacedMember"
	RemovingOrphanVoter              Reason = "RemovingOrphanVoter"
	RemovingOrphanLearner            Reason = "RemovingOrphanLearner"
	RemovingLearnerOfDeletingMachine Reason = "RemovingLearnerOfDeletingMachine"
	RemovingBootstrapMember          Reason = "RemovingBootstrapMember"
	RemovingMemberWithoutData        Reason = "RemovingMemberWithoutData"
	RemovingMovedLearner             Reason = "RemovingMovedLearner"
	RemovingFalseVoter               Reason = "RemovingFalseVoter"
	FalseVoter                       Reason = "FalseVoter"
	MemberOutOfSpace                 Reason = "MemberOutOfSpace"
	MemberCorrupt                    Reason = "MemberCorrupt"
	WaitingForAnotherChange          Reason = "WaitingForAnotherChange"
)

// Membership: removals that wait.
const (
	WaitingForBootstrap           Reason = "WaitingForBootstrap"
	WaitingForBootstrapMemberToGo Reason = "WaitingForBootstrapMemberToGo"
	WaitingForVotersOnNodes       Reason = "WaitingForVotersOnNodes"
	DesiredReplicasUnknown        Reason = "DesiredReplicasUnknown"
	WaitingForReplacementVoter    Reason = "WaitingForReplacementVoter"
	WaitingForReplacementMaster   Reason = "WaitingForReplacementMaster"
	WaitingForReplacementArbiter  Reason = "WaitingForReplacementArbiter"
	WaitingForRemainingVoters     Reason = "WaitingForRemainingVoters"
	RevisionUnknown               Reason = "RevisionUnknown"
	VoterNodeUnknown              Reason = "VoterNodeUnknown"
	WaitingForInstall             Reason = "WaitingForInstall"
	WaitingForEndpoints           Reason = "WaitingForEndpoints"
	APIServersUnknown             Reason = "APIServersUnknown"
	WaitingForAPIServer           Reason = "WaitingForAPIServer"
	WaitingForAPIServerPod        Reason = "WaitingForAPIServerPod"
	APIServerRolloutWaitsForNode  Reason = "APIServerRolloutWaitsForNode"
	APIServerNeedsLeavingMember   Reason = "APIServerNeedsLeavingMember"
	NoHealthyQuorum               Reason = "NoHealthyQuorum"
	WaitingForSecondWitness       Reason = "WaitingForSecondWitness"
	WaitingToConfirmMemberIsDead  Reason = "WaitingToConfirmMemberIsDead"
	MachineNotDeleting            Reason = "MachineNotDeleting"
	NodeOfLostMemberRemains       Reason = "NodeOfLostMemberRemains"
	AbsenceNotConfirmed           Reason = "AbsenceNotConfirmed"
	WaitingToConfirmOrphan        Reason = "WaitingToConfirmOrphan"
	HealthyOrphanVoter            Reason = "HealthyOrphanVoter"
	WaitingToMendMember           Reason = "WaitingToMendMember"
)

// Membership: promotions and adds that wait.
const (
	WaitingForLearnerToStart   Reason = "WaitingForLearnerToStart"
	LearnerNotHealthy          Reason = "LearnerNotHealthy"
	LearnerHasAlarm            Reason = "LearnerHasAlarm"
	LearnerStalled             Reason = "LearnerStalled"
	ReceivingSnapshot          Reason = "ReceivingSnapshot"
	LearnerOpensDatabase       Reason = "LearnerOpensDatabase"
	EnoughVoters               Reason = "EnoughVoters"
	SingleNodeKeepsOneVoter    Reason = "SingleNodeKeepsOneVoter"
	WaitingForThirdMember      Reason = "WaitingForThirdMember"
	VoterNotHealthy            Reason = "VoterNotHealthy"
	NodeHasNoMachine           Reason = "NodeHasNoMachine"
	MachineDeleting            Reason = "MachineDeleting"
	MachineHasNoNode           Reason = "MachineHasNoNode"
	WaitingForHook             Reason = "WaitingForHook"
	WaitingForMigration        Reason = "WaitingForMigration"
	MachineExcludedFromDrain   Reason = "MachineExcludedFromDrain"
	NodeMissing                Reason = "NodeMissing"
	NodeNotReady               Reason = "NodeNotReady"
	NodeCordoned               Reason = "NodeCordoned"
	NodeDeleting               Reason = "NodeDeleting"
	NodeHasNoAddress           Reason = "NodeHasNoAddress"
	MemberAddressChanged       Reason = "MemberAddressChanged"
	PeerURLInUse               Reason = "PeerURLInUse"
	WaitingForGuard            Reason = "WaitingForGuard"
	AppliedIndexUnknown        Reason = "AppliedIndexUnknown"
	WaitingForLearnerToCatchUp Reason = "WaitingForLearnerToCatchUp"
	WaitingForEtcdPod          Reason = "WaitingForEtcdPod"
	EtcdContainerNotRunning    Reason = "EtcdContainerNotRunning"
	EtcdReadyWithoutMember     Reason = "EtcdReadyWithoutMember"
	WaitingForFormerGuard      Reason = "WaitingForFormerGuard"
	WaitingForOtherLearner     Reason = "WaitingForOtherLearner"
	WaitingForUnstartedMember  Reason = "WaitingForUnstartedMember"
)

// Membership: changes that are decided and not made yet.
const (
	ChangeOutcomeUnknown Reason = "ChangeOutcomeUnknown"
	LeaderUnknown        Reason = "LeaderUnknown"
	LeaseNotFresh        Reason = "LeaseNotFresh"
	RefusedByEtcd        Reason = "RefusedByEtcd"
	DecidedAnew          Reason = "DecidedAnew"
)

// Hosts: why etcd is down.
const (
	EtcdDisabled             Reason = "EtcdDisabled"
	EtcdDiskFull             Reason = "EtcdDiskFull"
	EtcdDiskNotWritable      Reason = "EtcdDiskNotWritable"
	EtcdDataNotMounted       Reason = "EtcdDataNotMounted"
	EtcdDataOfAnotherCluster Reason = "EtcdDataOfAnotherCluster"
	EtcdDataUnusable         Reason = "EtcdDataUnusable"
	EtcdWaitsForSilentHosts  Reason = "EtcdWaitsForSilentHosts"
	EtcdWaitsForLaterCluster Reason = "EtcdWaitsForLaterCluster"
	EtcdWaitsForQuorum       Reason = "EtcdWaitsForQuorum"
	EtcdWaitsForRoom         Reason = "EtcdWaitsForRoom"
	EtcdDoesNotStart         Reason = "EtcdDoesNotStart"
)

// Hooks.
const (
	HookInPlace                     Reason = "HookInPlace"
	AddingHook                      Reason = "AddingHook"
	RepairingHook                   Reason = "RepairingHook"
	RemovingHook                    Reason = "RemovingHook"
	DrainingNode                    Reason = "DrainingNode"
	DrainTimedOut                   Reason = "DrainTimedOut"
	HookHoldsMember                 Reason = "HookHoldsMember"
	HostedMemberUnknown             Reason = "HostedMemberUnknown"
	HookStripped                    Reason = "HookStripped"
	HookStrippedFromDeletingMachine Reason = "HookStrippedFromDeletingMachine"
	MachineMigrating                Reason = "MachineMigrating"
	MachineReleased                 Reason = "MachineReleased"
	MachineHeldByAnotherHook        Reason = "MachineHeldByAnotherHook"
	MachineHeldByOtherDrain         Reason = "MachineHeldByOtherDrain"
	MachineHeldByCordonedNode       Reason = "MachineHeldByCordonedNode"
	MachineAPINotFunctional         Reason = "MachineAPINotFunctional"
	VoterMachineHasNoNode           Reason = "VoterMachineHasNoNode"
	VoterMachineExcludedFromDrain   Reason = "VoterMachineExcludedFromDrain"
)

// Guard.
const (
	OneDrainMayPass               Reason = "OneDrainMayPass"
	SingleReplicaNeedsNoGuard     Reason = "SingleReplicaNeedsNoGuard"
	GuardsUnknown                 Reason = "GuardsUnknown"
	BudgetUnknown                 Reason = "BudgetUnknown"
	WaitingForUpgrade             Reason = "WaitingForUpgrade"
	DrainsWaitForInstall          Reason = "DrainsWaitForInstall"
	DrainsWaitForVoter            Reason = "DrainsWaitForVoter"
	DrainsWaitForSurplusVoter     Reason = "DrainsWaitForSurplusVoter"
	DrainsWaitForMachine          Reason = "DrainsWaitForMachine"
	DrainsWaitForGuardWithoutVote Reason = "DrainsWaitForGuardWithoutVote"
	DrainsWaitForCordonedNode     Reason = "DrainsWaitForCordonedNode"
	DrainsWaitForGuard            Reason = "DrainsWaitForGuard"
	DrainsWaitForMoreVoters       Reason = "DrainsWaitForMoreVoters"
	DrainsWaitForBudget           Reason = "DrainsWaitForBudget"
	CreatingGuard                 Reason = "CreatingGuard"
	GuardInPlace                  Reason = "GuardInPlace"
	GuardDeleting                 Reason = "GuardDeleting"
	GuardWaitsForUncordon         Reason = "GuardWaitsForUncordon"
	NodeNeedsNoGuard              Reason = "NodeNeedsNoGuard"
	GuardStandsForNoMember        Reason = "GuardStandsForNoMember"
	LearnerNodeCordoned           Reason = "LearnerNodeCordoned"
	GuardOfLostVote               Reason = "GuardOfLostVote"
	GuardFinished                 Reason = "GuardFinished"
	GuardOutdated                 Reason = "GuardOutdated"
	GuardRemakeWaits              Reason = "GuardRemakeWaits"
	RefusedByAPIServer            Reason = "RefusedByAPIServer"
)

// Rollout.
const (
	RevisionMayBeCreated    Reason = "RevisionMayBeCreated"
	RevisionRepairs         Reason = "RevisionRepairs"
	SingleReplicaRollout    Reason = "SingleReplicaRollout"
	WaitingForSpareVoter    Reason = "WaitingForSpareVoter"
	WaitingForAllVoters     Reason = "WaitingForAllVoters"
	InstallWaitsForGrowth   Reason = "InstallWaitsForGrowth"
	ManifestMovedAway       Reason = "ManifestMovedAway"
	InstallingRevision      Reason = "InstallingRevision"
	InstallInFlight         Reason = "InstallInFlight"
	InstallSuperseded       Reason = "InstallSuperseded"
	InstallWaitsForNode     Reason = "InstallWaitsForNode"
	NodeUnfitForInstall     Reason = "NodeUnfitForInstall"
	InstallWaitsForVoter    Reason = "InstallWaitsForVoter"
	WaitingForBudgetToClose Reason = "WaitingForBudgetToClose"
	NodeHostsNoVoter        Reason = "NodeHostsNoVoter"
	OthersKeepQuorum        Reason = "OthersKeepQuorum"
	VoterIsDownAnyway       Reason = "VoterIsDownAnyway"
	HostedVoterUnknown      Reason = "HostedVoterUnknown"
	WaitingForOtherInstall  Reason = "WaitingForOtherInstall"
	WaitingForOtherVoters   Reason = "WaitingForOtherVoters"
	WaitingForComparison    Reason = "WaitingForComparison"
	ComparisonFailed        Reason = "ComparisonFailed"
	DailyComparisonFailed   Reason = "DailyComparisonFailed"
	VotersDiffer            Reason = "VotersDiffer"
	RevisionsCurrent        Reason = "RevisionsCurrent"
	WaitingForRevision      Reason = "WaitingForRevision"
)

// Certificates.
const (
	ClocksDisagree              Reason = "ClocksDisagree"
	WaitingForSigner            Reason = "WaitingForSigner"
	SignerNotValid              Reason = "SignerNotValid"
	SignerWaitsForTrust         Reason = "SignerWaitsForTrust"
	SignerWaitsForOther         Reason = "SignerWaitsForOther"
	ChangingSigner              Reason = "ChangingSigner"
	WaitingForTrust             Reason = "WaitingForTrust"
	RestoreWaitsForTrust        Reason = "RestoreWaitsForTrust"
	WaitingForServedCertificate Reason = "WaitingForServedCertificate"
	CertificatesWaitForVoter    Reason = "CertificatesWaitForVoter"
	SecretIsTaken               Reason = "SecretIsTaken"
	CertificateWaitsForTrust    Reason = "CertificateWaitsForTrust"
	RenewalIsLate               Reason = "RenewalIsLate"
)

// Slow disks.
const (
	DiskSlow                 Reason = "DiskSlow"
	SyncTimesUnknown         Reason = "SyncTimesUnknown"
	LeaderNotSlow            Reason = "LeaderNotSlow"
	LeaderLeavesSlowDisk     Reason = "LeaderLeavesSlowDisk"
	NoFasterDisk             Reason = "NoFasterDisk"
	LeaderMoveHeld           Reason = "LeaderMoveHeld"
	LeaderMoveWaits          Reason = "LeaderMoveWaits"
	LeaderMoveWaitsForMember Reason = "LeaderMoveWaitsForMember"
	LeaderMoveTooEarly       Reason = "LeaderMoveTooEarly"
	LeaderDoesNotMoveBack    Reason = "LeaderDoesNotMoveBack"
	LeaderMovesUnknown       Reason = "LeaderMovesUnknown"
)

// Defragmentation.
const (
	NothingToDefragment           Reason = "NothingToDefragment"
	Defragmenting                 Reason = "Defragmenting"
	LeaderHandsOver               Reason = "LeaderHandsOver"
	DefragmentedAtStart           Reason = "DefragmentedAtStart"
	DefragmentationOff            Reason = "DefragmentationOff"
	DefragmentationFailed         Reason = "DefragmentationFailed"
	DefragmentationWaits          Reason = "DefragmentationWaits"
	DefragmentationWaitsForVoter  Reason = "DefragmentationWaitsForVoter"
	DefragmentationWaitsForLeader Reason = "DefragmentationWaitsForLeader"
	DefragmentationWaitsForBudget Reason = "DefragmentationWaitsForBudget"
	DefragmentationWaitsForBackup Reason = "DefragmentationWaitsForBackup"
	DefragmentationWaitsForRoom   Reason = "DefragmentationWaitsForRoom"
	DefragmentationWaitsForHost   Reason = "DefragmentationWaitsForHost"
	WaitingForDefragmentation     Reason = "WaitingForDefragmentation"
	DrainsWaitForDefragmentation  Reason = "DrainsWaitForDefragmentation"
	DatabaseFillsUp               Reason = "DatabaseFillsUp"
)

// The gate.
const (
	PeerLinkBroken          Reason = "PeerLinkBroken"
	PeerLinkUnknown         Reason = "PeerLinkUnknown"
	WaitingForPeerLink      Reason = "WaitingForPeerLink"
	LearnerWaitsForPeerLink Reason = "LearnerWaitsForPeerLink"
	LeaderLeavesBrokenLink  Reason = "LeaderLeavesBrokenLink"
	GuardOfSpareVoter       Reason = "GuardOfSpareVoter"
	WaitingForOpenCall      Reason = "WaitingForOpenCall"
	VoteUnconfirmed         Reason = "VoteUnconfirmed"
	OpenCallsUnknown        Reason = "OpenCallsUnknown"
	RestartingAtNewAddress  Reason = "RestartingAtNewAddress"
	WaitingForDrainedVoter  Reason = "WaitingForDrainedVoter"
	WaitingForLeaderMove    Reason = "WaitingForLeaderMove"
)

// Members and links that are half broken.
const (
	PeerLinkLosesPackets      Reason = "PeerLinkLosesPackets"
	PeerLinkDropsLargePackets Reason = "PeerLinkDropsLargePackets"
	PeerLinkSlow              Reason = "PeerLinkSlow"
	PeerLinkFlaps             Reason = "PeerLinkFlaps"
	MemberDiskFull            Reason = "MemberDiskFull"
	MemberDiskTooSlow         Reason = "MemberDiskTooSlow"
	MemberDiskHangs           Reason = "MemberDiskHangs"
	MemberUnsteady            Reason = "MemberUnsteady"
	MemberNotSteadyYet        Reason = "MemberNotSteadyYet"
	WaitingForWeakVoter       Reason = "WaitingForWeakVoter"
	DrainsWaitForWeakVoter    Reason = "DrainsWaitForWeakVoter"
	LearnerCannotCarry        Reason = "LearnerCannotCarry"
	LearnerAppliesNothing     Reason = "LearnerAppliesNothing"
	LeaderLeavesFailingDisk   Reason = "LeaderLeavesFailingDisk"
)

// measurements is where a host logs what it has measured.
const measurements = "`oc logs -n openshift-etcd etcd-{subject} -c etcd-readyz`"

// repairWeakness stands for the remedy of the cause, which replaces it in a Finding.
const repairWeakness = "follow the remedy of the cause; see docs/troubleshooting.md#a-member-cannot-carry-the-quorum"

// repairLink is the remedy of everything that waits for a broken link.
const repairLink = "allow TCP port 2380 between all control-plane nodes, in both directions; " +
	"see docs/troubleshooting.md#a-link-between-members-is-broken"

// Holds.
const (
	HoldInForce           Reason = "HoldInForce"
	HoldWindowOpen        Reason = "HoldWindowOpen"
	HoldEnded             Reason = "HoldEnded"
	HoldInvalid           Reason = "HoldInvalid"
	InstallHeld           Reason = "InstallHeld"
	DefragmentationHeld   Reason = "DefragmentationHeld"
	RotationHeld          Reason = "RotationHeld"
	RotationOverridesHold Reason = "RotationOverridesHold"
)

// waitOrResume is the remedy of everything that an administrator's hold delays.
const waitOrResume = "wait, or end the hold with `oc etcd resume`, followed by the node's name if the hold is on a node"

// Backups.
const (
	BackupsCurrent         Reason = "BackupsCurrent"
	BackupDue              Reason = "BackupDue"
	BackupFailed           Reason = "BackupFailed"
	BackupLate             Reason = "BackupLate"
	BackupWaitsForMembers  Reason = "BackupWaitsForMembers"
	BackupWaitsForRoom     Reason = "BackupWaitsForRoom"
	BackupExceedsShare     Reason = "BackupExceedsShare"
	BackupHistoryShort     Reason = "BackupHistoryShort"
	BackupOfStoppedMember  Reason = "BackupOfStoppedMember"
	BackupOfLateMember     Reason = "BackupOfLateMember"
	BackupOfCorruptMember  Reason = "BackupOfCorruptMember"
	BackupOfOutvotedMember Reason = "BackupOfOutvotedMember"
	BackupLacksKeys        Reason = "BackupLacksKeys"
	TrialsCurrent          Reason = "TrialsCurrent"
	TrialDue               Reason = "TrialDue"
	TrialFailed            Reason = "TrialFailed"
	TrialWaitsForMembers   Reason = "TrialWaitsForMembers"
	TrialWaitsForRoom      Reason = "TrialWaitsForRoom"
	TrialWaitsForMemory    Reason = "TrialWaitsForMemory"

	OffsiteCopyCurrent          Reason = "OffsiteCopyCurrent"
	OffsiteCopyLate             Reason = "OffsiteCopyLate"
	OffsiteSettingsInvalid      Reason = "OffsiteSettingsInvalid"
	OffsiteStoreUnreachable     Reason = "OffsiteStoreUnreachable"
	OffsiteCertificateUntrusted Reason = "OffsiteCertificateUntrusted"
	OffsiteAccessDenied         Reason = "OffsiteAccessDenied"
	OffsiteStoreFull            Reason = "OffsiteStoreFull"
	OffsiteStoreSlow            Reason = "OffsiteStoreSlow"
	OffsiteCopyAltered          Reason = "OffsiteCopyAltered"
	OffsiteUploadFailed         Reason = "OffsiteUploadFailed"
	OffsiteDirectoryShared      Reason = "OffsiteDirectoryShared"
	OffsiteSettingsRolledBack   Reason = "OffsiteSettingsRolledBack"

	JournalCurrent      Reason = "JournalCurrent"
	JournalLate         Reason = "JournalLate"
	JournalGap          Reason = "JournalGap"
	JournalWaitsForRoom Reason = "JournalWaitsForRoom"
	JournalShort        Reason = "JournalShort"
	JournalDiffers      Reason = "JournalDiffers"
	JournalNotOffsite   Reason = "JournalNotOffsite"

	RequestUnderWay        Reason = "RequestUnderWay"
	RequestDone            Reason = "RequestDone"
	RequestFailed          Reason = "RequestFailed"
	RequestWaitsForAnother Reason = "RequestWaitsForAnother"
	RequestWaitsForMember  Reason = "RequestWaitsForMember"
	RequestWaitsForPod     Reason = "RequestWaitsForPod"
	ScheduledBackupFailed  Reason = "ScheduledBackupFailed"
)

// Restores.
const (
	RestorePossible        Reason = "RestorePossible"
	RestoreRemovesMember   Reason = "RestoreRemovesMember"
	RestoreWaitsForHost    Reason = "RestoreWaitsForHost"
	RestoreWaitsForSilent  Reason = "RestoreWaitsForSilent"
	RestoreFindsStranger   Reason = "RestoreFindsStranger"
	RestoreWaitsForRoom    Reason = "RestoreWaitsForRoom"
	RestoreOutdated        Reason = "RestoreOutdated"
	RestoreOfOneMember     Reason = "RestoreOfOneMember"
	BackupOfAnotherCluster Reason = "BackupOfAnotherCluster"
	BackupOfAnotherRelease Reason = "BackupOfAnotherRelease"
	EncryptionKeyInBackup  Reason = "EncryptionKeyInBackup"
	EncryptionKeyLost      Reason = "EncryptionKeyLost"
	EncryptionKeyNotKept   Reason = "EncryptionKeyNotKept"
	EncryptionKeyElsewhere Reason = "EncryptionKeyElsewhere"
	QuorumNotLost          Reason = "QuorumNotLost"
	LaterDataElsewhere     Reason = "LaterDataElsewhere"
	RestoreInProgress      Reason = "RestoreInProgress"
	RestoreStalled         Reason = "RestoreStalled"
	FormerClusterServes    Reason = "FormerClusterServes"
	FormerHostUnverified   Reason = "FormerHostUnverified"
	FormerHostsUnknown     Reason = "FormerHostsUnknown"
	RebuildNotRestored     Reason = "RebuildNotRestored"
	RebuildLostKubeletRuns Reason = "RebuildLostKubeletRuns"
	RebuildWaitsForKubelet Reason = "RebuildWaitsForKubelet"

	LaterSourceExists        Reason = "LaterSourceExists"
	DataOutvoted             Reason = "DataOutvoted"
	BackupArchiveDamaged     Reason = "BackupArchiveDamaged"
	EncryptionKeysUnreadable Reason = "EncryptionKeysUnreadable"
	BackupCAsUnknown         Reason = "BackupCAsUnknown"
	BackupCAsExpired         Reason = "BackupCAsExpired"
	OnlyArbiterLeft          Reason = "OnlyArbiterLeft"
	ClockBehindData          Reason = "ClockBehindData"
	RebuildOfAnotherCluster  Reason = "RebuildOfAnotherCluster"
)

// AtOnce is the deadline of a Reason that counts as Degraded as soon as it is found.
const AtOnce = time.Nanosecond

// Entry is what is said about a Reason.
type Entry struct {
	Reason Reason
	// Rule is the one that a reader opens to learn why this is done or waited for.
	Rule Rule
	// Group is the heading under which docs/reasons.md lists it.
	Group string
	// Message says what is so, Unblock what would change it. {subject}, {other}, {have} and {need} are replaced by the fields of
	// a Finding.
	// Unblock destroys nothing. Commands stand between backquotes, where names are quoted for the shell.
	Message, Unblock string
	// WithoutMachines replaces Unblock in a cluster without the Machine API.
	WithoutMachines string
	// OnClusterAPI replaces Unblock for a Machine of Cluster API, where more differs than the resource in a command.
	OnClusterAPI string
	// Destroys is what LastResort destroys: that of the finding's Subject, or of its Other if DestroysOther is set.
	Destroys      Loss
	DestroysOther bool
	// LastResort follows Unblock where decide.Advise finds it safe (rule R9.7). {destroy} is replaced by the instruction.
	LastResort string
	// DegradedAfter is how long the same finding may last before it counts as Degraded (rule R9.2); 0 means for ever.
	DegradedAfter time.Duration
	Traits        Trait
	// RestsOn names the parts of a gather without which the finding may be wrong, divided by ", ": kinds of objects,
	// ConfigMaps, and files of etcdctl.
	RestsOn string
}

// health are the files that show a member to be healthy.
const health = "endpoint_health.json, alarm_list.json"

// Entries lists every Reason once, in the order of docs/reasons.md.
var Entries = []Entry{
	{Reason: MemberListUnknown, Rule: R10_1, Group: "Facts", Traits: UnknownFact, RestsOn: "member_list.json",
		Message: "the etcd member list could not be read",
		Unblock: "restore quorum, or check that the operator pod can reach port 2379 on the control-plane nodes", DegradedAfter: 10 * time.Minute},
	{Reason: FactsContradict, Rule: R10_1, Group: "Facts", Traits: UnknownFact,
		Message: "{subject} is listed twice, so the operator changes nothing",
		Unblock: "in a must-gather, look for a duplicated file; in a live cluster, check the health of the API server and etcd", DegradedAfter: AtOnce},
	{Reason: MachineAPIUnknown, Rule: R2_2, Group: "Facts", Traits: UnknownFact, RestsOn: "ClusterVersion, Machine, Cluster API Machine",
		Message: "it is not known whether the Machine API is in use",
		Unblock: "check `oc get clusterversion version` and the operator's RBAC; the error is in the " +
			"EtcdMembersControllerDegraded condition", DegradedAfter: 10 * time.Minute},
	{Reason: MachinesUnknown, Rule: R2_2, Group: "Facts", Traits: UnknownFact, RestsOn: "Machine",
		Message: "the control-plane Machines could not be listed",
		Unblock: "check the API server's health and the operator's RBAC; the error is in the EtcdMembersControllerDegraded " +
			"condition", DegradedAfter: 10 * time.Minute},
	{Reason: NodesUnknown, Rule: R10_4, Group: "Facts", Traits: UnknownFact, RestsOn: "Node",
		Message: "the control-plane Nodes could not be listed",
		Unblock: "check the API server's health and the operator's RBAC; the error is in the EtcdMembersControllerDegraded " +
			"condition", DegradedAfter: 10 * time.Minute},
	{Reason: TopologyUnknown, Rule: R11, Group: "Facts", Traits: UnknownFact, RestsOn: "Infrastructure",
		Message: "the control-plane topology could not be read",
		Unblock: "check status.controlPlaneTopology in `oc get infrastructure cluster -o yaml`", DegradedAfter: 10 * time.Minute},
	{Reason: ExternalEtcdUnknown, Rule: R11, Group: "Facts", Traits: UnknownFact, RestsOn: "Etcd",
		Message: "it is not known whether the external etcd has taken over",
		Unblock: "check the ExternalEtcdHasCompletedTransition condition in `oc describe etcd cluster`", DegradedAfter: 10 * time.Minute},
	{Reason: ExternalEtcdInCharge, Rule: R11, Group: "Facts",
		Message: "the external etcd has taken over, and its own tooling manages the members",
		Unblock: Nothing},
	{Reason: PeerURLUnreadable, Rule: R10_5, Group: "Facts", RestsOn: "Machine, Node",
		Message: "the node of member {subject} is not known: its peer URLs are invalid, or the objects that could own it were not " +
			"read",
		Unblock: "check its peer URLs with `etcdctl member list`, and see the EtcdMembersControllerDegraded condition", DegradedAfter: AtOnce},
	{Reason: OwnerAmbiguous, Rule: R3, Group: "Facts",
		Message: "it is not clear which host {subject} belongs to: {other}",
		Unblock: "compare `etcdctl member list` with `oc get nodes -o wide` and " +
			"`oc get machines.machine.openshift.io -n openshift-machine-api -o wide`; each member needs a name and an " +
			"address of its own, and a virtual IP cannot be a peer URL",
		WithoutMachines: "compare `etcdctl member list` with `oc get nodes -o wide`; each member needs a name and an address of its own, " +
			"and a virtual IP cannot be a peer URL", DegradedAfter: AtOnce},
	{Reason: NodeRefContradicted, Rule: R3, Group: "Facts",
		Message: "the nodeRef of Machine {subject} is probably wrong: another Machine also names Node {other}, which has none of " +
			"this Machine's addresses",
		Unblock: "check status.nodeRef in `oc get machines.machine.openshift.io {subject} -n openshift-machine-api -o yaml`", DegradedAfter: AtOnce},
	{Reason: MemberHealthUnknown, Rule: R10_1, Group: "Facts", RestsOn: health,
		Message: "the health of {subject} is not known: its probe was inconclusive, or its alarms could not be read",
		Unblock: "check that etcd has quorum, and that the operator pod can reach port 2379 of that member", DegradedAfter: 30 * time.Minute},
	{Reason: AlarmOfRemovedMember, Rule: R10_1, Group: "Facts",
		Message: "etcd rejects writes because of a {other} alarm of {subject}",
		Unblock: "check `etcdctl alarm list` in an etcd pod; if it names no current member, run `etcdctl alarm disarm`", DegradedAfter: AtOnce},
	{Reason: MemberOfAnotherCluster, Rule: R10_1, Group: "Facts",
		Message: "possible split brain: the address of member {subject} answers for {other}",
		Unblock: "find out which cluster has the right data and back up both before you stop either; see " +
			"docs/restore.md#avoid-a-split-brain", DegradedAfter: AtOnce},
	{Reason: TooManyControlPlaneNodes, Rule: R5_1, Group: "Facts",
		Message: "the cluster has {have} control-plane nodes, but {need} are desired",
		Unblock: "look for workers with a node-role.kubernetes.io/master or control-plane label in `oc get nodes`; to grow the " +
			"control plane, raise the desired number of replicas (docs/replace-machine.md#scale)", DegradedAfter: 60 * time.Minute},
	{Reason: NodeIsWorker, Rule: R14_10, Group: "Facts",
		Message: "node {subject} has a control-plane label, but its Machine {other} is a worker's, so it gets no member and no keys",
		Unblock: "run `oc label node {subject} node-role.kubernetes.io/master- node-role.kubernetes.io/control-plane- " +
			"node-role.kubernetes.io/arbiter-`, and check whether the host got keys from elsewhere (docs/security.md#a-wrong-label)"},
	{Reason: EvenNumberOfVoters, Rule: R1_5, Group: "Facts",
		Message: "etcd has an even number of voters: {have} tolerate no more failures than {need}",
		Unblock: "unless a replacement is under way, add one control-plane node; for fewer members, stop no host yet, " +
			"but set {other} and follow docs/replace-machine.md#scale"},
	{Reason: QuorumInOneZone, Rule: R1_6, Group: "Facts",
		Message: "the voters were spread over zones, but zone {subject} holds a quorum of them: etcd stops if that zone fails",
		Unblock: "replace a control-plane node of that zone with one in another zone (docs/replace-machine.md#roles-and-zones)"},
	{Reason: TooFewMasters, Rule: R6_3, Group: "Facts",
		Message:       "etcd has the desired number of voters, but only {have} of {need} masters: an arbiter runs no API server",
		Unblock:       "add a control-plane node that is not an arbiter (docs/replace-machine.md#roles-and-zones)",
		DegradedAfter: 60 * time.Minute},
	{Reason: MembershipAsExpected, Rule: R5, Group: "Membership: what is done",
		Message: "{have} of {need} voters are healthy, and no member is waiting to join or leave",
		Unblock: Nothing},
	{Reason: WaitingForNode, Rule: R5, Group: "Membership: what is done",
		Message: "etcd has {have} of {need} voting members, and no node is ready to join",
		Unblock: "create a control-plane Machine, or check why an existing one has no node: " +
			"`oc get machines.machine.openshift.io -n openshift-machine-api`",
		WithoutMachines: "add a control-plane node; see docs/replace-machine.md#without-the-machine-api", DegradedAfter: 60 * time.Minute},
	{Reason: AddingLearner, Rule: R5_1, Group: "Membership: what is done",
		Message: "node {subject} is being added as a learner",
		Unblock: Nothing},
	{Reason: UpdatingPeerURL, Rule: R5_5, Group: "Membership: what is done",
		Message: "the address of {subject} has changed, and its peer URL is being updated to {other}",
		Unblock: Nothing},
	{Reason: PromotingLearner, Rule: R5_2, Group: "Membership: what is done",
		Message: "learner {subject} is being promoted, which makes {have} voters",
		Unblock: Nothing},
	{Reason: RemovingDeadMember, Rule: R6_1, Group: "Membership: what is done", Traits: AfterTimeout,
		Message: "{subject} is being removed: it is down, and its Machine {other} is being deleted",
		Unblock: Nothing},
	{Reason: RemovingReplacedMember, Rule: R6_2, Group: "Membership: what is done",
		Message: "{subject} is being removed: its Machine {other} is being deleted, and enough voters remain",
		Unblock: Nothing},
	{Reason: RemovingOrphanVoter, Rule: R6_4, Group: "Membership: what is done", Traits: AfterTimeout,
		Message: "{subject} is being removed: it is down, and its Node no longer exists",
		Unblock: Nothing},
	{Reason: RemovingOrphanLearner, Rule: R6_5, Group: "Membership: what is done", Traits: AfterTimeout,
		Message: "learner {subject} is being removed: its Node no longer exists",
		Unblock: Nothing},
	{Reason: RemovingLearnerOfDeletingMachine, Rule: R6_5, Group: "Membership: what is done",
		Message: "learner {subject} is being removed: its Machine {other} is being deleted",
		Unblock: Nothing},
	{Reason: RemovingBootstrapMember, Rule: R15_2, Group: "Membership: what is done",
		Message: "{subject} is being removed: the installation is complete, and the nodes have enough voters",
		Unblock: Nothing},
	{Reason: RemovingMemberWithoutData, Rule: R17_4, Group: "Membership: what is done", Traits: AfterTimeout,
		Message: "{subject} is being removed so that it can rejoin: its data is lost or damaged; the host moves what is left to " +
			"/var/lib/etcd/member-removed-archive-TIME if there is room",
		Unblock: Nothing},
	{Reason: RemovingMovedLearner, Rule: R5_5, Group: "Membership: what is done",
		Message: "learner {subject} is being removed so that it can rejoin: its host has a new address",
		Unblock: Nothing},
	{Reason: RemovingFalseVoter, Rule: R17_13, Group: "Membership: what is done",
		Message: "{subject} is being removed so that it can rejoin: etcd lists it as a voter, but it has no vote in Raft",
		Unblock: Nothing},
	{Reason: FalseVoter, Rule: R17_13, Group: "Membership: what is done",
		Message: "etcd lists {subject} as a voter, but it has no vote in Raft: its peer URL was updated while it was a learner",
		Unblock: "keep the other control-plane nodes running; the operator re-adds the member once all voters are healthy " +
			"(docs/troubleshooting.md#a-voter-has-no-vote)",
		DegradedAfter: AtOnce},
	{Reason: MemberOutOfSpace, Rule: R10_1, Group: "Membership: what is done",
		Message: "{subject} has the NOSPACE alarm, so etcd rejects writes",
		Unblock: "delete unneeded objects such as ConfigMaps and Secrets, which still works; etcd accepts writes again a few " +
			"minutes later", DegradedAfter: AtOnce},
	{Reason: MemberCorrupt, Rule: R10_1, Group: "Membership: what is done",
		Message:    "{subject} has the CORRUPT alarm and counts as unhealthy",
		Unblock:    "make sure that all other voters are healthy, and see docs/troubleshooting.md#members-hold-different-data",
		LastResort: "to re-add the member with the data of the others, {destroy} and then `etcdctl alarm disarm`",
		Destroys:   LosesMember, DegradedAfter: AtOnce},
	{Reason: WaitingForAnotherChange, Rule: R6, Group: "Membership: what is done", Traits: RoutineWait,
		Message: "{subject} is waiting for the membership change of {other}",
		Unblock: "wait; the operator makes one membership change at a time"},
	{Reason: WaitingForBootstrap, Rule: R6_9, Group: "Membership: removals that wait", RestsOn: "ConfigMap bootstrap",
		Message: "{subject} cannot be removed until bootstrap is complete",
		Unblock: "wait until `oc get configmap bootstrap -n kube-system -o yaml` shows status: complete"},
	{Reason: WaitingForBootstrapMemberToGo, Rule: R6_9, Group: "Membership: removals that wait",
		Message:    "{subject} cannot be removed while etcd-bootstrap is a member",
		Unblock:    "let the installation finish: the operator removes etcd-bootstrap once the nodes have enough voters",
		LastResort: "if the member is lost and keeps another from joining, {destroy}",
		Destroys:   LosesMember},
	{Reason: WaitingForVotersOnNodes, Rule: R15_2, Group: "Membership: removals that wait",
		Message: "{subject} cannot be removed until {need} voters on nodes are healthy ({have} so far)",
		Unblock: "wait for the control-plane nodes to join; check them with `oc get nodes`"},
	{Reason: DesiredReplicasUnknown, Rule: R1_3, Group: "Membership: removals that wait", RestsOn: "Etcd, ControlPlaneMachineSet",
		Message: "{subject} is left unchanged because the desired number of control-plane replicas is not known",
		Unblock: "check controlPlane.replicas in `oc get configmap cluster-config-v1 -n kube-system -o yaml`, and see the " +
			"ConfigObservationDegraded condition", DegradedAfter: AtOnce},
	{Reason: WaitingForReplacementVoter, Rule: R6_3, Group: "Membership: removals that wait",
		Message: "removing {subject} would leave {have} of {need} desired voters",
		Unblock: "create a replacement control-plane Machine and wait until its member is a voter; to shrink the control plane " +
			"instead, lower the desired number of replicas (docs/replace-machine.md#scale)", DegradedAfter: 60 * time.Minute},
	{Reason: WaitingForReplacementMaster, Rule: R6_3, Group: "Membership: removals that wait",
		Message: "removing {subject} would leave {have} of {need} masters: a spare arbiter does not replace a master",
		Unblock: "create a master Machine unless one is waiting; its member gets a vote once you have retired the spare " +
			"arbiter (docs/replace-machine.md#roles-and-zones)", DegradedAfter: 60 * time.Minute},
	{Reason: WaitingForReplacementArbiter, Rule: R6_3, Group: "Membership: removals that wait",
		Message: "removing arbiter {subject} would leave a quorum of the voters in zone {other}",
		Unblock: "create an arbiter Machine in the zone of {subject} unless one is waiting; its member gets a vote once you " +
			"have retired a master in zone {other} (docs/replace-machine.md#roles-and-zones)", DegradedAfter: 60 * time.Minute},
	{Reason: WaitingForRemainingVoters, Rule: R6_2, Group: "Membership: removals that wait", Traits: OtherIsDown, RestsOn: health,
		Message:    "{subject} cannot be removed while voter {other} is not healthy",
		Unblock:    "check the node and the etcd pod of {other} with `oc get pods -n openshift-etcd -o wide`",
		LastResort: "if the host is lost for good, {destroy}",
		Destroys:   LosesHost, DestroysOther: true, DegradedAfter: 60 * time.Minute},
	{Reason: RevisionUnknown, Rule: R6_2, Group: "Membership: removals that wait", Traits: BriefRefusal, RestsOn: "Etcd",
		Message: "{subject} cannot be removed because the latest static pod revision is not known",
		Unblock: "check status.latestAvailableRevision and the RevisionControllerDegraded condition in " +
			"`oc get etcd cluster -o yaml`", DegradedAfter: 60 * time.Minute},
	{Reason: VoterNodeUnknown, Rule: R3, Group: "Membership: removals that wait", Traits: BriefRefusal, RestsOn: "Node, Machine",
		Message: "changes to {subject} are on hold because the Node of {other} is not known",
		Unblock: "check that `oc get nodes -o wide` lists a Node with the address of {other}; if the Node was deleted, restart " +
			"the kubelet on its host", DegradedAfter: 60 * time.Minute},
	{Reason: WaitingForInstall, Rule: R6_2, Group: "Membership: removals that wait", Traits: RoutineWait | BriefRefusal, RestsOn: "Pod",
		Message: "{subject} is waiting until node {other} has installed its revision",
		Unblock: "check `oc describe pod -n openshift-etcd etcd-{other}`", DegradedAfter: 60 * time.Minute},
	{Reason: WaitingForEndpoints, Rule: R6_2, Group: "Membership: removals that wait", Traits: RoutineWait, RestsOn: "ConfigMap etcd-endpoints",
		Message: "{subject} cannot be removed until the etcd-endpoints ConfigMap lists exactly the {need} remaining voters",
		Unblock: "wait; the operator updates the ConfigMap; if it does not, see the EtcdEndpointsDegraded condition", DegradedAfter: 60 * time.Minute},
	{Reason: APIServersUnknown, Rule: R6_2, Group: "Membership: removals that wait", RestsOn: "KubeAPIServer",
		Message: "{subject} cannot be removed because it is not known which etcd endpoints the API servers use",
		Unblock: "check status.nodeStatuses in `oc get kubeapiserver cluster -o yaml`, and the EtcdMembersControllerDegraded " +
			"condition for pods that could not be read", DegradedAfter: 60 * time.Minute},
	{Reason: WaitingForAPIServer, Rule: R6_2, Group: "Membership: removals that wait", Traits: RoutineWait, RestsOn: "ConfigMap config",
		Message: "{subject} cannot be removed until the API server on {other} uses {need} of the remaining voters (it uses {have})",
		Unblock: "wait for the kube-apiserver rollout on node {other}; check it with `oc get clusteroperator kube-apiserver`", DegradedAfter: 60 * time.Minute},
	{Reason: WaitingForAPIServerPod, Rule: R6_2, Group: "Membership: removals that wait", Traits: RoutineWait,
		Message: "{subject} cannot be removed until {other} is known to use {need} of the remaining voters (it uses {have})",
		Unblock: "wait for the rollout of its Deployment; if none begins, repair the operator that " +
			"`oc get clusteroperator openshift-apiserver authentication` reports", DegradedAfter: 60 * time.Minute},
	{Reason: APIServerRolloutWaitsForNode, Rule: R6_2, Group: "Membership: removals that wait", Traits: RoutineWait,
		Message: "{subject} cannot be removed until {need} of the remaining voters (so far {have}) are known to {other}",
		Unblock: "if the rollout is waiting for a drain, let that finish, and check `oc get pdb -A`; if that node is only cordoned, " +
			"uncordon it; if it does not recover, see docs/troubleshooting.md#a-removal-waits-for-an-api-server", DegradedAfter: 60 * time.Minute},
	{Reason: APIServerNeedsLeavingMember, Rule: R6_2, Group: "Membership: removals that wait", Traits: RoutineWait,
		Message: "{subject} cannot be removed because {other} is not known to use any other voter, and its rollout is waiting for " +
			"the node of {subject}",
		Unblock: "if that node is only cordoned, uncordon it; if it does not recover, the rollout continues once its Node object is gone; " +
			"see docs/troubleshooting.md#a-removal-waits-for-an-api-server", DegradedAfter: 10 * time.Minute},
	{Reason: NoHealthyQuorum, Rule: R6_1, Group: "Membership: removals that wait", RestsOn: health,
		Message: "{subject} cannot be removed without quorum: {have} voters are healthy, and {need} are needed",
		Unblock: "bring voters back until {need} are healthy; if that is impossible, see docs/restore.md", DegradedAfter: 10 * time.Minute},
	{Reason: WaitingForSecondWitness, Rule: R6_1, Group: "Membership: removals that wait", RestsOn: "Node, Pod",
		Message: "{subject} does not answer the operator, but nothing else shows that it is down",
		Unblock: "if its host is lost, wait until Node {other} is NotReady; otherwise check that the operator pod can reach port " +
			"2379 on that node", DegradedAfter: 30 * time.Minute},
	{Reason: WaitingToConfirmMemberIsDead, Rule: R6_1, Group: "Membership: removals that wait", Traits: RoutineWait,
		Message: "{subject} does not answer, and counts as dead once it has been down for {need} seconds",
		Unblock: "wait, or bring the member back"},
	{Reason: MachineNotDeleting, Rule: R6_1, Group: "Membership: removals that wait", Traits: SubjectIsDown, RestsOn: health,
		Message:    "{subject} is not healthy, and is not replaced unless its Machine {other} is deleted",
		Unblock:    "check its node and its etcd pod with `oc get pods -n openshift-etcd -o wide`",
		LastResort: "if the host is lost for good, {destroy}",
		Destroys:   LosesHost, DegradedAfter: 30 * time.Minute},
	{Reason: NodeOfLostMemberRemains, Rule: R6_10, Group: "Membership: removals that wait", Traits: SubjectIsDown, RestsOn: health,
		Message:    "{subject} is not healthy, and is not removed while its Node {other} exists",
		Unblock:    "check its node and its etcd pod with `oc get pods -n openshift-etcd -o wide`",
		LastResort: "if the host is lost for good, {destroy}",
		Destroys:   LosesHost, DegradedAfter: 5 * time.Minute},
	{Reason: AbsenceNotConfirmed, Rule: R6_4, Group: "Membership: removals that wait", RestsOn: "Node, Machine",
		Message: "{subject} is not healthy, and is not removed until it is confirmed that no Node has its address",
		Unblock: "look for its address in `oc get nodes -o wide`, and for errors in the EtcdMembersControllerDegraded condition", DegradedAfter: 30 * time.Minute},
	{Reason: WaitingToConfirmOrphan, Rule: R6_5, Group: "Membership: removals that wait",
		Message: "{subject} has no Node, and is removed once that has lasted {need} seconds",
		Unblock: "wait, or restart the kubelet on its host so that the Node registers again"},
	// A recovery host that is newer than the backup has no Node until its kubelet registers again.
	{Reason: HealthyOrphanVoter, Rule: R6_4, Group: "Membership: removals that wait", Traits: HiddenInRestore,
		Message: "{subject} is a healthy voter without a Node, and blocks drains",
		Unblock: "run `sudo systemctl restart kubelet` on its host so that the Node registers again; to retire the host instead, " +
			"see docs/replace-machine.md#without-the-machine-api", DegradedAfter: AtOnce},
	{Reason: WaitingToMendMember, Rule: R17_4, Group: "Membership: removals that wait",
		Message: "the data of {subject} is lost or damaged; the member is removed and re-added once that has lasted {need} seconds",
		Unblock: "wait, or reattach its disk"},
	{Reason: WaitingForLearnerToStart, Rule: R5_2, Group: "Membership: promotions and adds that wait", Traits: SubjectIsDown,
		Message: "learner {subject} has not started",
		Unblock: "check the etcd pod on its node with `oc get pods -n openshift-etcd -o wide`", DegradedAfter: 5 * time.Minute},
	{Reason: LearnerNotHealthy, Rule: R5_2, Group: "Membership: promotions and adds that wait", Traits: SubjectIsDown, RestsOn: health,
		Message:    "learner {subject} is not healthy",
		Unblock:    "check its node and its etcd pod with `oc get pods -n openshift-etcd -o wide`",
		LastResort: "if the host is lost for good, {destroy}",
		Destroys:   LosesHost, DegradedAfter: 5 * time.Minute},
	{Reason: LearnerHasAlarm, Rule: R5_2, Group: "Membership: promotions and adds that wait", RestsOn: "alarm_list.json",
		Message: "learner {subject} has an alarm, or its alarms could not be read",
		Unblock: "check `etcdctl alarm list`; for NOSPACE, see docs/troubleshooting.md#the-database-is-full", DegradedAfter: 10 * time.Minute},
	{Reason: LearnerStalled, Rule: R5_3, Group: "Membership: promotions and adds that wait", Traits: AfterTimeout | SubjectIsDown,
		Message:    "learner {subject} has made no progress for " + timeouts.Text(timeouts.StalledLearner),
		Unblock:    "check the etcd pod on its node with `oc get pods -n openshift-etcd -o wide`",
		LastResort: "to start over with another host, {destroy}",
		Destroys:   LosesHost, DegradedAfter: AtOnce},
	{Reason: ReceivingSnapshot, Rule: R5_3, Group: "Membership: promotions and adds that wait", Traits: ShownInRestore,
		Message: "member {subject} is receiving the leader's snapshot: {other}",
		Unblock: "wait; restarting the member or the leader would begin the transfer again"},
	{Reason: LearnerOpensDatabase, Rule: R5_3, Group: "Membership: promotions and adds that wait", Traits: ShownInRestore,
		Message: "learner {subject} has received the database, {have} MB, and does not serve it yet",
		Unblock: "wait; etcd reads the whole database before it serves"},
	{Reason: EnoughVoters, Rule: R5_2, Group: "Membership: promotions and adds that wait", Traits: AtRest,
		Message: "learner {subject} is not promoted: etcd has {have} voters, and the limit is {need}",
		Unblock: "a spare learner needs no action; to grow the control plane, raise the desired number of replicas " +
			"(docs/replace-machine.md#scale)"},
	{Reason: SingleNodeKeepsOneVoter, Rule: R5_7, Group: "Membership: promotions and adds that wait", Traits: AtRest,
		Message: "learner {subject} is not promoted: one voter is desired, and etcd with two stops when either fails",
		Unblock: "a spare learner needs no action; to grow to three voters, add a third control-plane node, and remove any " +
			"controlPlane.replicas from spec.unsupportedConfigOverrides (docs/replace-machine.md#scale)"},
	{Reason: WaitingForThirdMember, Rule: R5_7, Group: "Membership: promotions and adds that wait",
		Message: "learner {subject} is not promoted until a third member can follow at once: etcd with two voters stops when either fails",
		Unblock: "check the third control-plane node with `oc get nodes` and `oc get pods -n openshift-etcd -o wide`; if there " +
			"is none, add it", DegradedAfter: 60 * time.Minute},
	{Reason: VoterNotHealthy, Rule: R5_1, Group: "Membership: promotions and adds that wait", Traits: OtherIsDown, RestsOn: health,
		Message:    "{subject} cannot join while voter {other} is not healthy",
		Unblock:    "check the node and the etcd pod of {other} with `oc get pods -n openshift-etcd -o wide`",
		LastResort: "if the host is lost for good, {destroy}",
		Destroys:   LosesHost, DestroysOther: true, DegradedAfter: 30 * time.Minute},
	{Reason: NodeHasNoMachine, Rule: R5_1, Group: "Membership: promotions and adds that wait",
		Message: "{subject} has no Machine, although the cluster uses the Machine API",
		Unblock: "create a Machine for it; if it is not meant to be a control-plane node, correct its node-role.kubernetes.io " +
			"labels", DegradedAfter: 30 * time.Minute},
	{Reason: MachineDeleting, Rule: R5_1, Group: "Membership: promotions and adds that wait", Traits: AtRest,
		Message: "{subject} cannot join etcd or be promoted because its Machine {other} is being deleted",
		Unblock: "if a member is missing, create another control-plane Machine"},
	{Reason: MachineHasNoNode, Rule: R5_1, Group: "Membership: promotions and adds that wait",
		Message: "{subject} cannot become a voter: its Machine {other} has no nodeRef, so the Machine API would ignore the " +
			"deletion hook",
		Unblock: "check `oc logs -n openshift-machine-api deployment/machine-api-controllers -c nodelink-controller`", DegradedAfter: 30 * time.Minute,
		OnClusterAPI: "compare spec.providerID of the Node with that in " +
			"`oc get machines.cluster.x-k8s.io {other} -n openshift-cluster-api -o yaml`"},
	{Reason: WaitingForHook, Rule: R5_1, Group: "Membership: promotions and adds that wait",
		Message: "{subject} cannot become a voter until Machine {other} has and keeps the EtcdQuorumOperator deletion hook",
		Unblock: "wait; the operator adds the hook next; if the hook disappears again, check what else manages that Machine: " +
			"it must then stay for " + timeouts.Text(timeouts.HookSettle), DegradedAfter: 10 * time.Minute},
	{Reason: MachineExcludedFromDrain, Rule: R5_1, Group: "Membership: promotions and adds that wait",
		Message: "{subject} cannot become a voter: Machine {other} is excluded from draining, so the Machine API would ignore the " +
			"deletion hook",
		Unblock: "run " +
			"`oc annotate machines.machine.openshift.io {other} -n openshift-machine-api machine.openshift.io/exclude-node-draining-`", DegradedAfter: 10 * time.Minute},
	{Reason: WaitingForMigration, Rule: R4_10, Group: "Membership: promotions and adds that wait",
		Message: "the membership change for {subject} is waiting until Machine {other} has migrated between the Machine API and " +
			"Cluster API",
		Unblock: "wait; if the migration does not finish, check the Synchronized condition in " +
			"`oc describe machines.machine.openshift.io {other} -n openshift-machine-api`, or cancel it " +
			"(docs/troubleshooting.md#a-migration-is-stuck)", DegradedAfter: 10 * time.Minute},
	{Reason: NodeMissing, Rule: R7_1, Group: "Membership: promotions and adds that wait", RestsOn: "Node",
		Message: "the Node of {subject} does not exist or could not be read",
		Unblock: "if the Node was deleted, run `sudo systemctl restart kubelet` on its host so that it registers again", DegradedAfter: 30 * time.Minute},
	{Reason: NodeNotReady, Rule: R5_1, Group: "Membership: promotions and adds that wait", RestsOn: "Node",
		Message: "node {subject} is not Ready",
		Unblock: "check `oc describe node {subject}`", DegradedAfter: 30 * time.Minute},
	{Reason: NodeCordoned, Rule: R5_1, Group: "Membership: promotions and adds that wait",
		Message: "node {subject} is cordoned",
		Unblock: "when the maintenance is finished, run `oc adm uncordon {subject}`", DegradedAfter: 60 * time.Minute},
	{Reason: NodeDeleting, Rule: R5_1, Group: "Membership: promotions and adds that wait", Traits: AtRest,
		Message: "node {subject} is being deleted",
		Unblock: Nothing},
	{Reason: NodeHasNoAddress, Rule: R5_1, Group: "Membership: promotions and adds that wait", RestsOn: "Network",
		Message: "node {subject} has no InternalIP in the cluster's address family",
		Unblock: "check the node IP of its kubelet; `oc describe node {subject}` shows the addresses", DegradedAfter: AtOnce},
	{Reason: MemberAddressChanged, Rule: R5_5, Group: "Membership: promotions and adds that wait",
		Message: "the address of node {subject} has changed: the peer URLs of member {other} match none of its addresses",
		Unblock: "the operator updates the peer URL once the host has certificates for its new address; if that takes " +
			"more than 5 minutes, follow docs/replace-machine.md#new-address",
		LastResort: "if it is a different host, without the member's data, {destroy}",
		Destroys:   LosesMember, DestroysOther: true, DegradedAfter: AtOnce},
	{Reason: PeerURLInUse, Rule: R5_5, Group: "Membership: promotions and adds that wait",
		Message:       "the address of {subject} has changed to one that is still in the peer URL of member {other}",
		Unblock:       "start the host of {other} at its own new address, or give {subject} an address that no member has",
		DegradedAfter: 5 * time.Minute},
	{Reason: WaitingForGuard, Rule: R5_2, Group: "Membership: promotions and adds that wait", RestsOn: "Pod",
		Message: "learner {subject} is waiting for the guard pod on node {other} to become ready",
		Unblock: "check `oc describe pod -n openshift-etcd etcd-guard-{other}`", DegradedAfter: 10 * time.Minute},
	{Reason: AppliedIndexUnknown, Rule: R5_2, Group: "Membership: promotions and adds that wait", RestsOn: "endpoint_status.json",
		Message: "learner {subject} cannot be promoted because {other} did not report its applied index",
		Unblock: "check that {other} answers `etcdctl endpoint status --cluster`", DegradedAfter: 10 * time.Minute},
	{Reason: WaitingForLearnerToCatchUp, Rule: R5_2, Group: "Membership: promotions and adds that wait",
		Message: "learner {subject} is more than {need} raft entries behind the voters",
		Unblock: "wait; the learner catches up by itself"},
	{Reason: WaitingForEtcdPod, Rule: R5_1, Group: "Membership: promotions and adds that wait", RestsOn: "Pod",
		Message: "node {subject} has no etcd pod yet",
		Unblock: "check the installer pods on that node with `oc get pods -n openshift-etcd -o wide`", DegradedAfter: 30 * time.Minute},
	{Reason: EtcdContainerNotRunning, Rule: R5_1, Group: "Membership: promotions and adds that wait", RestsOn: "Pod",
		Message: "the etcd container on node {subject} is not running",
		Unblock: "check `oc describe pod -n openshift-etcd etcd-{subject}`", DegradedAfter: 30 * time.Minute},
	{Reason: WaitingForFormerGuard, Rule: R5_1, Group: "Membership: promotions and adds that wait",
		Message: "node {subject} may still have the guard pod of a removed member",
		Unblock: "wait; the operator deletes that pod; if it stays, see the GuardControllerProgressing condition", DegradedAfter: 30 * time.Minute},
	{Reason: EtcdReadyWithoutMember, Rule: R5_1, Group: "Membership: promotions and adds that wait",
		Message: "etcd on node {subject} is or may be serving, although no member has the node's address",
		Unblock: "check whether it runs a cluster of its own: `oc logs -n openshift-etcd etcd-{subject} -c etcd`", DegradedAfter: 30 * time.Minute},
	{Reason: WaitingForOtherLearner, Rule: R5_1, Group: "Membership: promotions and adds that wait",
		Message: "node {subject} is waiting for learner {other} to be promoted first",
		Unblock: "wait; the operator adds one learner at a time"},
	{Reason: WaitingForUnstartedMember, Rule: R5_1, Group: "Membership: promotions and adds that wait", Traits: OtherIsDown,
		Message:    "node {subject} cannot join because member {other} has not started",
		Unblock:    "check the etcd pod on the node of that member with `oc get pods -n openshift-etcd -o wide`",
		LastResort: "if the member will never start, {destroy}",
		Destroys:   LosesMember, DestroysOther: true, DegradedAfter: 10 * time.Minute},
	{Reason: ChangeOutcomeUnknown, Rule: R10_2, Group: "Membership: changes that are decided and not made yet",
		Message: "the membership change of {subject} is waiting because the outcome of an earlier change is not known",
		Unblock: "wait; the operator continues when two member lists, read " + timeouts.Text(timeouts.ListSettle) + " apart, agree", DegradedAfter: 10 * time.Minute},
	{Reason: LeaderUnknown, Rule: R5_2, Group: "Membership: changes that are decided and not made yet",
		Message: "the promotion of {subject} is waiting: the voters do not agree on a leader, or the leader does not answer",
		Unblock: "wait; etcd elects a leader", DegradedAfter: 10 * time.Minute},
	{Reason: LeaseNotFresh, Rule: R10_2, Group: "Membership: changes that are decided and not made yet",
		Message: "the membership change of {subject} is waiting because the operator could not confirm its leader lease",
		Unblock: "check the API server's health and `oc get lease -n openshift-etcd-operator`", DegradedAfter: 10 * time.Minute},
	{Reason: RefusedByEtcd, Rule: R10_2, Group: "Membership: changes that are decided and not made yet",
		Message: "etcd refused the membership change of {subject}: {other}",
		Unblock: "wait; the operator retries", DegradedAfter: 30 * time.Minute},
	{Reason: DecidedAnew, Rule: R10_2, Group: "Membership: changes that are decided and not made yet",
		Message: "the membership change of {subject} was postponed: {other}",
		Unblock: "wait; the operator retries; if this persists, check the latency of the API server and etcd", DegradedAfter: 10 * time.Minute},
	{Reason: EtcdDisabled, Rule: R12_7, Group: "Hosts", Traits: BlocksJoin,
		Message: "etcd is disabled on node {subject}: disable-etcd.sh was run there",
		Unblock: "run `sudo rm /etc/kubernetes/static-pod-resources/etcd-host/disabled.json` on node {subject}, unless a restore is about to happen; after a restore the node rejoins by itself", DegradedAfter: 30 * time.Minute},
	{Reason: EtcdDiskFull, Rule: R12_7, Group: "Hosts", Traits: BlocksJoin | ShownInRestore,
		Message: "etcd is down on node {subject} because its disk is full: {other}",
		Unblock: "free space on the disk with /var/lib/etcd on node {subject}, and leave /var/lib/etcd/member as it is; etcd then restarts by itself", DegradedAfter: 5 * time.Minute},
	{Reason: EtcdDiskNotWritable, Rule: R12_7, Group: "Hosts", Traits: BlocksJoin | ShownInRestore,
		Message: "etcd is down on node {subject} because its disk is not writable: {other}",
		Unblock: "check `dmesg` and `findmnt -T /var/lib/etcd` on node {subject}, and repair or remount the file system; if the disk has failed, replace the node", DegradedAfter: 5 * time.Minute},
	{Reason: EtcdDataNotMounted, Rule: R12_7, Group: "Hosts", Traits: BlocksJoin | ShownInRestore,
		Message: "etcd is down on node {subject} because its data directory is not mounted: {other}",
		Unblock: "mount the disk at /var/lib/etcd on node {subject}; etcd then restarts by itself", DegradedAfter: 5 * time.Minute},
	{Reason: EtcdDataOfAnotherCluster, Rule: R12_7, Group: "Hosts", Traits: BlocksJoin | ShownInRestore,
		Message: "etcd is down on node {subject} because its data belongs to another cluster: {other}",
		Unblock: "check which cluster node {subject} belongs to; `oc logs -n openshift-etcd etcd-{subject} -c etcd` shows both " +
			"cluster IDs",
		LastResort: "if it belongs to this one, {destroy}, and it rejoins",
		Destroys:   LosesData, DegradedAfter: 5 * time.Minute},
	{Reason: EtcdDataUnusable, Rule: R12_7, Group: "Hosts",
		Message: "etcd is down on node {subject} because its data is lost or damaged: {other}",
		Unblock: "keep the other voters healthy; the operator then removes the member on node {subject} and re-adds it", DegradedAfter: 30 * time.Minute},
	{Reason: EtcdWaitsForSilentHosts, Rule: R12_7, Group: "Hosts",
		Message: "etcd on node {subject} is waiting for hosts that do not answer: {other}",
		Unblock: "check that node {subject} can reach ports 2379 and 9980 of the other control-plane nodes; otherwise etcd starts when the wait expires, or after `sudo /usr/local/bin/start-etcd-now.sh` there", DegradedAfter: 30 * time.Minute},
	{Reason: EtcdWaitsForLaterCluster, Rule: R12_7, Group: "Hosts",
		Message: "etcd on node {subject} is waiting for a restored cluster: {other}",
		Unblock: "check that node {subject} can reach port 2379 of the host with the later data; it then rejoins by itself", DegradedAfter: 30 * time.Minute},
	{Reason: EtcdWaitsForQuorum, Rule: R12_7, Group: "Hosts",
		Message: "etcd on node {subject} has no usable data and cannot reach the cluster: {other}",
		Unblock: "check that node {subject} can reach port 2379 of the other control-plane nodes, and see " +
			"`oc logs -n openshift-etcd etcd-{subject} -c etcd`", DegradedAfter: 30 * time.Minute},
	{Reason: EtcdWaitsForRoom, Rule: R12_7, Group: "Hosts", Traits: BlocksJoin | ShownInRestore,
		Message: "etcd on node {subject} is waiting for disk space: {other}",
		Unblock: "free space on the disk with /var/lib/etcd on node {subject}, or enlarge it; move old data to another disk instead of deleting it, since it may be the only copy of some writes", DegradedAfter: 5 * time.Minute},
	{Reason: EtcdDoesNotStart, Rule: R12_7, Group: "Hosts",
		Message: "etcd does not start on node {subject}: {other}",
		Unblock: "correct what the host reports; see `oc logs -n openshift-etcd etcd-{subject} -c etcd`", DegradedAfter: 30 * time.Minute},
	{Reason: HookInPlace, Rule: R4_1, Group: "Hooks",
		Message: "Machine {subject} has the deletion hook",
		Unblock: Nothing},
	{Reason: AddingHook, Rule: R4_1, Group: "Hooks",
		Message: "the deletion hook is being added to Machine {subject}",
		Unblock: Nothing},
	{Reason: RepairingHook, Rule: R4_2, Group: "Hooks",
		Message: "the deletion hook of Machine {subject} has the wrong owner and is being repaired",
		Unblock: Nothing},
	{Reason: RemovingHook, Rule: R4_4, Group: "Hooks", Traits: DelaysDeletion,
		Message: "the deletion hook is being removed from Machine {subject}, which no longer hosts a member",
		Unblock: Nothing},
	{Reason: DrainingNode, Rule: R4_11, Group: "Hooks", Traits: DelaysDeletion,
		Message: "Machine {subject} no longer hosts a member, and the operator is draining node {other} because Cluster API would not",
		Unblock: "wait, for at most " + timeouts.Text(timeouts.Drain) + "; `oc get pods -A --field-selector spec.nodeName={other}` shows the pods that are left"},
	{Reason: DrainTimedOut, Rule: R4_11, Group: "Hooks",
		Message: "the deletion hook is being removed from Machine {subject}, although the drain of node {other} did not finish " +
			"in " + timeouts.Text(timeouts.Drain),
		Unblock: Nothing},
	{Reason: HookHoldsMember, Rule: R4_4, Group: "Hooks",
		Message: "the deletion of Machine {subject} is on hold because it still hosts member {other}",
		Unblock: "the ClusterMemberControllerProgressing condition says what the removal of {other} is waiting for"},
	{Reason: HostedMemberUnknown, Rule: R4_4, Group: "Hooks", RestsOn: "member_list.json, Machine, Node", Traits: DelaysDeletion,
		Message: "the deletion of Machine {subject} is on hold because it is not known whether it hosts a member",
		Unblock: "check that etcd has quorum, and compare `etcdctl member list` with the addresses in " +
			"`oc describe machines.machine.openshift.io {subject} -n openshift-machine-api`", DegradedAfter: 30 * time.Minute},
	{Reason: HookStripped, Rule: R4_6, Group: "Hooks",
		Message: "something keeps removing the deletion hook from Machine {subject}; the operator adds it again after a backoff",
		Unblock: "configure the tool that manages Machine {subject} to leave spec.lifecycleHooks unchanged", DegradedAfter: AtOnce},
	{Reason: HookStrippedFromDeletingMachine, Rule: R4_3, Group: "Hooks",
		Message: "the deletion hook was removed from Machine {subject}, which is being deleted and still hosts {other}; it is not " +
			"added again",
		Unblock: "no action is needed if that was intended: the node is drained as soon as the PodDisruptionBudget allows it, " +
			"even if the member is still there",
		OnClusterAPI: "no action is needed if that was intended: Cluster API may skip the drain and destroy the host at once, " +
			"even if the member is still there"},
	{Reason: MachineMigrating, Rule: R4_10, Group: "Hooks",
		Message: "Machine {subject} is migrating between the Machine API and Cluster API, so its deletion hook is left unchanged",
		Unblock: "wait; if the migration does not finish, check the Synchronized condition in " +
			"`oc describe machines.machine.openshift.io {subject} -n openshift-machine-api`, or cancel it " +
			"(docs/troubleshooting.md#a-migration-is-stuck)", DegradedAfter: 10 * time.Minute},
	{Reason: MachineReleased, Rule: R4_4, Group: "Hooks", Traits: PastHook,
		Message: "Machine {subject} is being deleted, and etcd no longer blocks that",
		Unblock: Nothing},
	{Reason: MachineHeldByAnotherHook, Rule: R9_5, Group: "Hooks", Traits: PastHook | DelaysDeletion,
		Message: "the deletion of Machine {subject} is no longer blocked by etcd, but by the {other}",
		Unblock: "check the controller that owns that hook"},
	{Reason: MachineHeldByCordonedNode, Rule: R9_5, Group: "Hooks", Traits: PastHook | DelaysDeletion,
		Message: "the deletion of Machine {subject} is no longer blocked by etcd, but the Machine API does not drain a second " +
			"control-plane node while node {other} is cordoned",
		Unblock: "when the maintenance is finished, run `oc adm uncordon {other}`"},
	{Reason: MachineHeldByOtherDrain, Rule: R9_5, Group: "Hooks", Traits: PastHook | DelaysDeletion,
		Message: "the deletion of Machine {subject} is no longer blocked by etcd, but the Machine API first finishes the drain of node {other}",
		Unblock: "if that drain hangs, check `oc get pdb -A`, and see docs/troubleshooting.md#a-machine-is-stuck-in-deleting"},
	{Reason: MachineAPINotFunctional, Rule: R2_3, Group: "Hooks",
		Message: "the Machine API does not manage this control plane, so Machine {subject} is left unchanged",
		Unblock: Nothing},
	{Reason: VoterMachineHasNoNode, Rule: R4_7, Group: "Hooks",
		Message: "Machine {subject} hosts voter {other} but has no nodeRef, so the Machine API ignores the deletion hook",
		Unblock: "check `oc logs -n openshift-machine-api deployment/machine-api-controllers -c nodelink-controller`", DegradedAfter: AtOnce},
	{Reason: VoterMachineExcludedFromDrain, Rule: R4_7, Group: "Hooks",
		Message: "Machine {subject} hosts voter {other} but is excluded from draining, so the Machine API ignores the deletion " +
			"hook",
		Unblock: "run " +
			"`oc annotate machines.machine.openshift.io {subject} -n openshift-machine-api machine.openshift.io/exclude-node-draining-`", DegradedAfter: AtOnce},
	{Reason: OneDrainMayPass, Rule: R7_2, Group: "Guard",
		Message: "{have} guard pods are ready and {need} are required, so one node can be drained",
		Unblock: Nothing},
	{Reason: SingleReplicaNeedsNoGuard, Rule: R7_5, Group: "Guard",
		Message: "a single-node control plane has no guard pod and no PodDisruptionBudget",
		Unblock: Nothing},
	{Reason: GuardsUnknown, Rule: R7_5, Group: "Guard", RestsOn: "Pod, member_list.json",
		Message: "the guard pods or the member list could not be read, so no guard pod is deleted",
		Unblock: "check that etcd has quorum, and see the EtcdMembersControllerDegraded condition for read errors", DegradedAfter: 10 * time.Minute},
	{Reason: BudgetUnknown, Rule: R7_5, Group: "Guard", RestsOn: "PodDisruptionBudget",
		Message: "the etcd-guard-pdb PodDisruptionBudget could not be read",
		Unblock: "check the API server's health and the operator's RBAC; the error is in the EtcdMembersControllerDegraded " +
			"condition", DegradedAfter: 10 * time.Minute},
	{Reason: WaitingForUpgrade, Rule: R7_5, Group: "Guard", RestsOn: "ClusterOperator, ClusterVersion",
		Message: "the operator is being installed or upgraded, so guard pods are kept and the PodDisruptionBudget is not lowered",
		Unblock: "wait for the upgrade (`oc get clusteroperator etcd`); if it is waiting for a cordoned node, stop that drain and " +
			"uncordon the node"},
	{Reason: DrainsWaitForInstall, Rule: R8_2, Group: "Guard",
		Message: "drains are blocked while node {subject} installs a new revision",
		Unblock: "wait; drains are allowed again when its member answers", DegradedAfter: 30 * time.Minute},
	{Reason: DrainsWaitForVoter, Rule: R7_2, Group: "Guard", Traits: SubjectIsDown, RestsOn: health,
		Message:    "drains are blocked because voter {subject} is not healthy",
		Unblock:    "check its node and its etcd pod with `oc get pods -n openshift-etcd -o wide`",
		LastResort: "if the host is lost for good, {destroy}",
		Destroys:   LosesHost, DegradedAfter: 30 * time.Minute},
	{Reason: DrainsWaitForSurplusVoter, Rule: R7_2, Group: "Guard", RestsOn: "Etcd, ControlPlaneMachineSet",
		Message: "drains are blocked until the voter on deleting Machine {subject} is removed",
		Unblock: "the ClusterMemberControllerProgressing condition says what the removal is waiting for", DegradedAfter: 30 * time.Minute},
	{Reason: DrainsWaitForMachine, Rule: R7_2, Group: "Guard", RestsOn: "Node, Machine",
		Message: "drains are blocked because Machine {subject} hosts no voter yet",
		Unblock: "wait until its node has joined etcd or its deletion has finished; check it with " +
			"`oc get machines.machine.openshift.io -n openshift-machine-api`",
		LastResort: "if the Machine has failed or is not needed, {destroy}",
		Destroys:   LosesMachine, DegradedAfter: 30 * time.Minute},
	{Reason: DrainsWaitForGuardWithoutVote, Rule: R7_2, Group: "Guard", RestsOn: health + ", Node, Machine, ClusterVersion",
		Message: "drains are blocked because the guard pod on node {subject} protects no healthy voter",
		Unblock: "check `oc describe pod -n openshift-etcd etcd-{subject}`; if the node hosts no member, the operator removes its " +
			"guard pod", DegradedAfter: 30 * time.Minute},
	{Reason: DrainsWaitForCordonedNode, Rule: R7_2, Group: "Guard",
		Message: "drains are blocked because node {subject} is cordoned and has no ready guard pod",
		Unblock: "when the maintenance is finished, run `oc adm uncordon {subject}`", DegradedAfter: 60 * time.Minute},
	{Reason: DrainsWaitForGuard, Rule: R7_2, Group: "Guard", RestsOn: "Pod",
		Message: "drains are blocked because the guard pod on node {subject} is missing or not ready",
		Unblock: "check `oc describe pod -n openshift-etcd etcd-guard-{subject}`", DegradedAfter: 30 * time.Minute},
	{Reason: DrainsWaitForMoreVoters, Rule: R7_2, Group: "Guard",
		Message:         "drains are blocked because etcd has {have} voters, and needs {need} to keep quorum during a drain",
		Unblock:         "create another control-plane Machine",
		WithoutMachines: "add a control-plane node; see docs/replace-machine.md#without-the-machine-api", DegradedAfter: 30 * time.Minute},
	{Reason: DrainsWaitForBudget, Rule: R7_2, Group: "Guard", RestsOn: "Pod",
		Message: "drains are blocked because {have} guard pods are ready and {need} are required",
		Unblock: "wait; the operator adjusts the PodDisruptionBudget as members change", DegradedAfter: 30 * time.Minute},
	{Reason: CreatingGuard, Rule: R7_1, Group: "Guard",
		Message: "a guard pod is being created on node {subject}",
		Unblock: Nothing},
	{Reason: GuardInPlace, Rule: R7_1, Group: "Guard",
		Message: "the guard pod on node {subject} protects its member",
		Unblock: Nothing},
	{Reason: GuardDeleting, Rule: R7_1, Group: "Guard",
		Message: "the guard pod on node {subject} is terminating",
		Unblock: Nothing},
	{Reason: GuardWaitsForUncordon, Rule: R7_1, Group: "Guard",
		Message: "no guard pod is created on node {subject} while it is cordoned",
		Unblock: "when the maintenance is finished, run `oc adm uncordon {subject}`"},
	{Reason: NodeNeedsNoGuard, Rule: R7_1, Group: "Guard",
		Message: "node {subject} needs no guard pod: it hosts no voter and no learner that will become one",
		Unblock: Nothing},
	{Reason: GuardStandsForNoMember, Rule: R7_4, Group: "Guard",
		Message: "the guard pod on node {subject} is being deleted: the node hosts no voter and no learner that will become one",
		Unblock: Nothing},
	{Reason: LearnerNodeCordoned, Rule: R7_4, Group: "Guard",
		Message: "the guard pod on node {subject} is being deleted: the node is cordoned and hosts only a learner",
		Unblock: Nothing},
	{Reason: GuardOfLostVote, Rule: R7_4, Group: "Guard", Traits: AfterTimeout,
		Message: "the guard pod on node {subject} is being deleted: the node is cordoned and its voter is down",
		Unblock: Nothing},
	{Reason: GuardFinished, Rule: R7_4, Group: "Guard",
		Message: "the guard pod on node {subject} has exited and is being recreated",
		Unblock: Nothing},
	{Reason: GuardOutdated, Rule: R7_4, Group: "Guard",
		Message: "the guard pod on node {subject} is outdated and is being recreated",
		Unblock: Nothing},
	{Reason: GuardRemakeWaits, Rule: R7_4, Group: "Guard",
		Message: "the guard pod on node {subject} is outdated and is waiting to be recreated",
		Unblock: "wait; guard pods are recreated one at a time, while the others are ready"},
	{Reason: RefusedByAPIServer, Rule: R7_1, Group: "Guard",
		Message: "the API server rejected {subject}: {other}",
		Unblock: "check the installer-sa ServiceAccount, ResourceQuotas, LimitRanges, Pod Security level and admission webhooks " +
			"of the openshift-etcd namespace", DegradedAfter: AtOnce},
	{Reason: RevisionMayBeCreated, Rule: R8_1, Group: "Rollout",
		Message: "{have} of {need} voters are healthy, so a new revision can be created",
		Unblock: Nothing},
	{Reason: RevisionRepairs, Rule: R8_1, Group: "Rollout",
		Message: "a new revision can be created because node {subject} needs an etcd pod or a newer revision",
		Unblock: Nothing},
	{Reason: SingleReplicaRollout, Rule: R8_2, Group: "Rollout",
		Message: "a single member installs new revisions without waiting",
		Unblock: Nothing},
	{Reason: WaitingForSpareVoter, Rule: R8_1, Group: "Rollout", RestsOn: health,
		Message: "no new revision is created: {have} voters are healthy, and {need} are needed to restart one safely",
		Unblock: "bring voters back until {need} are healthy; check them with `oc get pods -n openshift-etcd -o wide`", DegradedAfter: 60 * time.Minute},
	{Reason: WaitingForAllVoters, Rule: R8_2, Group: "Rollout", RestsOn: health,
		Message: "{have} of {need} voters are healthy, and a rollout in this topology needs all of them",
		Unblock: "bring all voters back; check them with `oc get pods -n openshift-etcd -o wide`", DegradedAfter: 60 * time.Minute},
	{Reason: InstallWaitsForGrowth, Rule: R8_2, Group: "Rollout", RestsOn: "Etcd, ControlPlaneMachineSet",
		Message: "etcd on node {subject} is not restarted until more members have joined: with {have} voting, a restart would lose quorum",
		Unblock: "wait for the other control-plane nodes to join; if the cluster is meant to stay this small, set " +
			"controlPlane.replicas to {have} in spec.unsupportedConfigOverrides with `oc edit etcd cluster`", DegradedAfter: 60 * time.Minute},
	{Reason: ManifestMovedAway, Rule: R8_2, Group: "Rollout",
		Message: "the etcd pod on node {subject} is gone; in case an administrator moved its manifest, the operator does not reinstall it before {other}",
		Unblock: "wait, or run " +
			"`sudo cp /etc/kubernetes/static-pod-resources/etcd-pod-{have}/configmaps/etcd-pod/pod.yaml /etc/kubernetes/manifests/etcd-pod.yaml` " +
			"on that node; to keep etcd stopped for longer, run disable-etcd.sh there"},
	{Reason: InstallingRevision, Rule: R8_2, Group: "Rollout",
		Message: "node {subject} installs revision {have} next",
		Unblock: Nothing},
	{Reason: InstallInFlight, Rule: R8_2, Group: "Rollout",
		Message: "node {subject} is installing the latest revision",
		Unblock: Nothing},
	{Reason: InstallSuperseded, Rule: R8_2, Group: "Rollout",
		Message: "node {subject} was about to install a revision that is no longer the latest",
		Unblock: "wait; that install is canceled, and the node installs the latest revision"},
	{Reason: NodeUnfitForInstall, Rule: R8_2, Group: "Rollout",
		Message: "node {subject} cannot install a revision: its last install failed and is in backoff, or its certificates are " +
			"missing or not trusted yet",
		Unblock: "see the NodeInstallerDegraded and EtcdCertSignerControllerProgressing conditions in `oc describe etcd cluster`", DegradedAfter: 60 * time.Minute},
	{Reason: InstallWaitsForNode, Rule: R8_2, Group: "Rollout", RestsOn: "Node",
		Message:    "node {subject} cannot install a revision until it is Ready",
		Unblock:    "check `oc describe node {subject}`",
		LastResort: "if the host is lost for good, {destroy}",
		Destroys:   LosesHost, DegradedAfter: 60 * time.Minute},
	{Reason: InstallWaitsForVoter, Rule: R8_2, Group: "Rollout", Traits: OtherIsDown, RestsOn: health + ", Pod",
		Message: "the install on node {subject} is waiting for voter {other}: without both, {have} healthy voters would remain, " +
			"and quorum is {need}",
		Unblock: "bring back or uncordon {other}, and check that its etcd and its guard pod are ready: " +
			"`oc get pods -n openshift-etcd -o wide`",
		LastResort: "if the host is lost for good, {destroy}",
		Destroys:   LosesHost, DestroysOther: true, DegradedAfter: 60 * time.Minute},
	{Reason: WaitingForBudgetToClose, Rule: R8_2, Group: "Rollout",
		Message: "node {subject} installs its revision once the PodDisruptionBudget allows no eviction",
		Unblock: "wait; the operator is updating the PodDisruptionBudget", DegradedAfter: 10 * time.Minute},
	{Reason: NodeHostsNoVoter, Rule: R8_2, Group: "Rollout",
		Message: "node {subject} hosts no voter and can install a revision at any time",
		Unblock: Nothing},
	{Reason: OthersKeepQuorum, Rule: R8_2, Group: "Rollout",
		Message: "node {subject} can install a revision: the other voters keep quorum",
		Unblock: Nothing},
	{Reason: VoterIsDownAnyway, Rule: R8_2, Group: "Rollout",
		Message: "node {subject} can install a revision: its voter is already down",
		Unblock: Nothing},
	{Reason: HostedVoterUnknown, Rule: R10_1, Group: "Rollout", RestsOn: "member_list.json, Node, Machine, ClusterVersion",
		Message: "it is not known whether node {subject} hosts a voter",
		Unblock: "check that etcd has quorum, and compare `etcdctl member list` with `oc get nodes -o wide`", DegradedAfter: 30 * time.Minute},
	{Reason: WaitingForOtherInstall, Rule: R8_2, Group: "Rollout", RestsOn: "Pod",
		Message: "node {subject} is waiting for the install on {other} to finish",
		Unblock: "check the installer and etcd pods on {other} with `oc get pods -n openshift-etcd -o wide`", DegradedAfter: 60 * time.Minute},
	{Reason: WaitingForOtherVoters, Rule: R8_2, Group: "Rollout", RestsOn: health + ", Pod",
		Message: "the install on node {subject} is waiting: {have} healthy voters would remain on other nodes, and quorum is " +
			"{need}",
		Unblock: "check that the other control-plane nodes are Ready and not cordoned with `oc get nodes`; if one is missing, add " +
			"it", DegradedAfter: 60 * time.Minute},
	{Reason: WaitingForComparison, Rule: R15_7, Group: "Rollout",
		Message: "the etcd upgrade on {subject} is waiting for the data consistency check",
		Unblock: "wait; the check is running", DegradedAfter: 60 * time.Minute},
	{Reason: ComparisonFailed, Rule: R15_7, Group: "Rollout",
		Message: "the data consistency check failed, so the etcd upgrade is waiting: {other}",
		Unblock: "check the member that the error names; the operator retries after " + timeouts.Text(timeouts.ComparisonRetry), DegradedAfter: 10 * time.Minute},
	{Reason: DailyComparisonFailed, Rule: R19, Group: "Rollout",
		Message: "the daily data consistency check is failing, so corruption could go unnoticed: {other}",
		Unblock: "check the container log and the disk of the member that the error names; the operator retries after " + timeouts.Text(timeouts.DailyComparisonRetry), DegradedAfter: 24 * time.Hour},
	{Reason: VotersDiffer, Rule: R15_7, Group: "Rollout",
		Message: "the voters are inconsistent, so etcd upgrades are blocked; the difference is in {subject}",
		Unblock: "copy a backup from each node to a safe place, and then follow " +
			"docs/troubleshooting.md#members-hold-different-data", DegradedAfter: AtOnce},
	{Reason: RevisionsCurrent, Rule: R8_4, Group: "Rollout",
		Message: "every node runs revision {have}",
		Unblock: Nothing},
	{Reason: WaitingForRevision, Rule: R8_4, Group: "Rollout",
		Message: "not every node runs revision {have} yet",
		Unblock: Nothing},
	{Reason: ClocksDisagree, Rule: R14_6, Group: "Certificates",
		Message: "the operator's clock differs from those of the control-plane nodes by " + timeouts.Text(timeouts.ClockSkew) +
			" or more, or they have reported no time",
		Unblock: "check `chronyc tracking` on the control-plane nodes; until the clocks agree, no certificate is issued or removed", DegradedAfter: AtOnce},
	{Reason: WaitingForSigner, Rule: R14_1, Group: "Certificates",
		Message: "the {subject} Secret does not exist in openshift-etcd yet",
		Unblock: "wait; the installer creates it, or the operator does once bootstrap is complete", DegradedAfter: 30 * time.Minute},
	{Reason: SignerNotValid, Rule: R14_6, Group: "Certificates",
		Message: "the CA in the {subject} Secret in openshift-etcd has expired or is not valid yet",
		Unblock: "check `chronyc tracking` on the control-plane nodes; if the clocks are right, see docs/certificates-expired.md", DegradedAfter: AtOnce},
	{Reason: SignerWaitsForTrust, Rule: R14_3, Group: "Certificates",
		Message: "the rotation of the {subject} CA is waiting until {other} trusts the current CAs",
		Unblock: "wait for the rollouts; if it lasts, see the InstallerControllerProgressing condition and " +
			"`oc get clusteroperator kube-apiserver openshift-apiserver authentication`; if a node is lost, see " +
			"docs/replace-machine.md#if-the-old-host-is-dead"},
	{Reason: SignerWaitsForOther, Rule: R14_3, Group: "Certificates",
		Message: "the rotation of the {subject} CA is waiting for that of the {other} CA to finish",
		Unblock: Nothing},
	{Reason: ChangingSigner, Rule: R14_3, Group: "Certificates",
		Message: "the {subject} CA is being rotated because {other}",
		Unblock: Nothing},
	{Reason: WaitingForTrust, Rule: R14_3, Group: "Certificates",
		Message: "certificates will be issued from the new {subject} CA once {other} trusts it",
		Unblock: "wait for the rollouts; if it lasts, see the InstallerControllerProgressing condition and " +
			"`oc get clusteroperator kube-apiserver openshift-apiserver authentication`; if a node is lost, see " +
			"docs/replace-machine.md#if-the-old-host-is-dead"},
	{Reason: RestoreWaitsForTrust, Rule: R14_9, Group: "Certificates",
		Message: "the restored backup and the hosts have different CAs for {subject}; installs are waiting until {other} trusts " +
			"both",
		Unblock: "see the RevisionControllerProgressing condition and " +
			"`oc get clusteroperator kube-apiserver openshift-apiserver authentication`; if a node is lost, see " +
			"docs/replace-machine.md#if-the-old-host-is-dead", DegradedAfter: 60 * time.Minute},
	{Reason: WaitingForServedCertificate, Rule: R14_4, Group: "Certificates",
		Message: "the next node gets its certificates once etcd on node {subject} serves its new certificate",
		Unblock: "wait; if it lasts, check `oc describe pod -n openshift-etcd etcd-host-files-{subject}`"},
	{Reason: CertificatesWaitForVoter, Rule: R14_4, Group: "Certificates",
		Message: "the next node gets its certificates once the voter on node {subject} is healthy",
		Unblock: "check `oc describe pod -n openshift-etcd etcd-{subject}`"},
	{Reason: SecretIsTaken, Rule: R14_1, Group: "Certificates",
		Message: "node {subject} gets no certificates because they would need the same Secret in openshift-etcd as those of node " +
			"{other}",
		Unblock: "give the host another node name", DegradedAfter: AtOnce},
	{Reason: CertificateWaitsForTrust, Rule: R14_3, Group: "Certificates",
		Message: "the certificate in the {subject} Secret will be issued once all members and API servers trust the {other} CA",
		Unblock: "see the EtcdCertSignerControllerProgressing condition in `oc describe etcd cluster`. " +
			"If the CA was deleted, and the new one waits for a sick node, bring the old one back: " +
			"`oc etcd recover --namespace openshift-etcd --before-deletion --secrets secret/{other}-in-use | oc create -f -`",
		DegradedAfter: 60 * time.Minute},
	{Reason: RenewalIsLate, Rule: R14_7, Group: "Certificates",
		Message: "the certificate in the {subject} Secret in openshift-etcd is overdue for renewal: it expires on {other}",
		Unblock: "see the EtcdCertSignerControllerProgressing condition in `oc describe etcd cluster`", DegradedAfter: 6 * time.Hour},
	{Reason: DiskSlow, Rule: R18_5, Group: "Slow disks",
		Message: "the disk with /var/lib/etcd on {subject} is slow: its WAL syncs have averaged " + timeouts.Text(timeouts.SlowSync) + " or more for at least " + timeouts.Text(timeouts.SyncWindow),
		Unblock: "run `iostat -x 5` on {subject} to see how busy the disk is, and give etcd a dedicated or faster one"},
	{Reason: SyncTimesUnknown, Rule: R18_5, Group: "Slow disks",
		Message: "not every voter's host reports its WAL sync times",
		Unblock: "wait until each member has run this release for " + timeouts.Text(timeouts.SyncWindow+time.Minute) + "; if it lasts, check that the operator pod can reach " +
			"port 9980 on the control-plane nodes"},
	{Reason: LeaderNotSlow, Rule: R18_5, Group: "Slow disks",
		Message: "the leader's disk is not known to be slow",
		Unblock: Nothing},
	{Reason: LeaderLeavesSlowDisk, Rule: R18_5, Group: "Slow disks",
		Message: "leadership moves from {subject} to {other}, whose disk is much faster, once no backup or consistency check is running",
		Unblock: Nothing},
	{Reason: NoFasterDisk, Rule: R18_5, Group: "Slow disks",
		Message: "{subject} stays the leader: no other master is known to have a disk that is not slow and 4 times as fast",
		Unblock: "check the storage of all control-plane nodes"},
	{Reason: LeaderMoveHeld, Rule: R18_5, Group: "Slow disks",
		Message: "{subject} stays the leader because of {other}",
		Unblock: "wait for the end of the hold, or lift it with `oc etcd resume`"},
	{Reason: LeaderMoveWaits, Rule: R18_5, Group: "Slow disks",
		Message: "{subject} stays the leader for the time being: {other}",
		Unblock: Nothing},
	{Reason: LeaderMoveWaitsForMember, Rule: R18_5, Group: "Slow disks",
		Message: "{subject} stays the leader until {other} is healthy and has no alarm, its node is Ready and not cordoned, and " +
			"its guard pod is ready",
		Unblock: "check {other} with `oc get nodes` and `oc get pods -n openshift-etcd -o wide`"},
	{Reason: LeaderMoveTooEarly, Rule: R18_5, Group: "Slow disks",
		Message: "{subject} stays the leader: the operator tries at most one move in " + timeouts.Text(timeouts.LeaderMoveInterval),
		Unblock: "wait; `oc get configmap etcd-leader-moves -n openshift-etcd -o yaml` has the time of the last one"},
	{Reason: LeaderDoesNotMoveBack, Rule: R18_5, Group: "Slow disks",
		Message: "{subject} stays the leader: {other} is faster, but leadership does not return to a disk for " + timeouts.Text(timeouts.LeaderReturn) + " after it has left",
		Unblock: "if the disk of {other} has been repaired, run `oc delete configmap etcd-leader-moves -n openshift-etcd`"},
	{Reason: LeaderMovesUnknown, Rule: R18_5, Group: "Slow disks",
		Message: "{subject} stays the leader: the etcd-leader-moves ConfigMap has an entry that is not a member ID with a time in the past",
		Unblock: "run `oc delete configmap etcd-leader-moves -n openshift-etcd`"},
	{Reason: NothingToDefragment, Rule: R18_1, Group: "Defragmentation", Traits: AtRest,
		Message: "no member needs defragmentation",
		Unblock: Nothing},
	{Reason: Defragmenting, Rule: R18_1, Group: "Defragmentation",
		Message: "{subject} is being defragmented and does not answer in the meantime",
		Unblock: Nothing},
	{Reason: LeaderHandsOver, Rule: R18_1, Group: "Defragmentation",
		Message: "{subject} transfers leadership to {other} before it is defragmented",
		Unblock: Nothing},
	{Reason: DefragmentedAtStart, Rule: R18_1, Group: "Defragmentation", Traits: AtRest,
		Message: "with fewer than three voters none can be taken offline, so etcd defragments at startup",
		Unblock: Nothing},
	{Reason: DefragmentationOff, Rule: R18_1, Group: "Defragmentation", Traits: AtRest,
		Message: "{subject} is not defragmented: the etcd-disable-defrag ConfigMap exists in openshift-etcd-operator, or could " +
			"not be read",
		Unblock: "to turn defragmentation on, run `oc delete configmap etcd-disable-defrag -n openshift-etcd-operator`"},
	{Reason: DefragmentationFailed, Rule: R18_1, Group: "Defragmentation",
		Message: "the defragmentation of {subject} failed, so no other member is defragmented: {other}",
		Unblock: "check its etcd container log, and that its disk has room for a copy of the database; the operator retries after " +
			timeouts.Text(timeouts.DefragmentationRest), DegradedAfter: AtOnce},
	{Reason: DefragmentationWaits, Rule: R18_2, Group: "Defragmentation",
		Message: "the defragmentation of {subject} is waiting for other work: {other}",
		Unblock: Nothing},
	{Reason: DefragmentationWaitsForVoter, Rule: R18_1, Group: "Defragmentation",
		Message: "the defragmentation of {subject} is waiting until {other} is healthy, its node is Ready and not cordoned, and " +
			"its guard pod is ready",
		Unblock: "check {other} with `oc get nodes` and `oc get pods -n openshift-etcd -o wide`"},
	{Reason: DefragmentationWaitsForLeader, Rule: R18_1, Group: "Defragmentation",
		Message: "the defragmentation of {subject} is waiting until the voters agree on a leader",
		Unblock: "wait; etcd elects a leader"},
	{Reason: DefragmentationWaitsForBudget, Rule: R18_1, Group: "Defragmentation",
		Message: "{subject} is defragmented once the PodDisruptionBudget allows no eviction",
		Unblock: "wait; the operator is updating the PodDisruptionBudget", DegradedAfter: 10 * time.Minute},
	{Reason: DefragmentationWaitsForBackup, Rule: R18_1, Group: "Defragmentation",
		Message: "the defragmentation of {subject} is waiting for a backup or a consistency check to finish",
		Unblock: "wait; the operator waits for at most " + timeouts.Text(timeouts.DefragmentationWait)},
	{Reason: DefragmentationWaitsForRoom, Rule: R18_1, Group: "Defragmentation",
		Message: "{subject} is not defragmented: its disk has no room for a copy of the database",
		Unblock: "free space on the disk with /var/lib/etcd on {subject}; it needs 1.25 times the database size in use, plus 128 MiB"},
	{Reason: DefragmentationWaitsForHost, Rule: R18_1, Group: "Defragmentation",
		Message: "{subject} is not defragmented: its host does not report how much disk space is free",
		Unblock: "check `oc logs -n openshift-etcd etcd-{subject} -c etcd-readyz`, and that the operator pod can reach port 9980 " +
			"of that node"},
	{Reason: WaitingForDefragmentation, Rule: R18_2, Group: "Defragmentation", Traits: RoutineWait | BriefRefusal,
		Message: "{subject} is waiting for the defragmentation of {other}",
		Unblock: Nothing},
	{Reason: DrainsWaitForDefragmentation, Rule: R18_2, Group: "Defragmentation",
		Message: "drains are blocked while the member on node {subject} is being defragmented",
		Unblock: "wait; drains are allowed again when the member answers", DegradedAfter: 30 * time.Minute},
	{Reason: DatabaseFillsUp, Rule: R18_3, Group: "Defragmentation",
		Message: "the database will be full in {other}: it grows by {subject} a day",
		Unblock: "delete unneeded objects, or stop what creates them; see docs/alerts.md#etcddatabasefillsup"},
	{Reason: PeerLinkBroken, Rule: R21_4, Group: "The gate",
		Message: "etcd cannot connect from {subject} on port 2380: {other}",
		Unblock: repairLink, DegradedAfter: AtOnce},
	{Reason: PeerLinkUnknown, Rule: R21_2, Group: "The gate",
		Message: "etcd cannot spare {subject} while it is not known whether {other} reach each other",
		Unblock: "check that the operator pod can reach ports 2379, 9978 and 9980 on these nodes", DegradedAfter: 30 * time.Minute},
	{Reason: VoteUnconfirmed, Rule: R17_13, Group: "The gate",
		Message:       "etcd cannot spare a voter until a host confirms that {subject} has a vote in Raft",
		Unblock:       "check that the operator pod can reach port 9980 on the control-plane nodes; the operator's log has each host's error",
		DegradedAfter: 30 * time.Minute},
	{Reason: WaitingForPeerLink, Rule: R21_1, Group: "The gate", Traits: BlocksSomeDrains,
		Message: "etcd cannot spare {subject} because {other} do not reach each other on port 2380, or not reliably in " +
			timeouts.Last(timeouts.CarryWindow),
		Unblock: repairLink, DegradedAfter: 30 * time.Minute},
	{Reason: LearnerWaitsForPeerLink, Rule: R5_2, Group: "The gate",
		Message: "learner {subject} is not promoted until {other} are known to reach each other on port 2380",
		Unblock: repairLink, DegradedAfter: 10 * time.Minute},
	{Reason: LeaderLeavesBrokenLink, Rule: R21_3, Group: "The gate",
		Message: "leadership moves from {subject}, which has a broken link, to {other}, which reaches the other voters",
		Unblock: Nothing},
	{Reason: GuardOfSpareVoter, Rule: R7_4, Group: "The gate",
		Message: "the guard pod on node {subject} is being deleted: the node is cordoned, and etcd can spare its voter, although not each of the others",
		Unblock: Nothing},
	{Reason: WaitingForOpenCall, Rule: R10_6, Group: "The gate",
		Message: "{subject} is waiting because {other} has got no answer, and may still be carried out",
		Unblock: "wait; the operator repeats the call, or rules it out once all voters have been healthy for " + timeouts.Text(timeouts.OpenCall), DegradedAfter: 30 * time.Minute},
	{Reason: OpenCallsUnknown, Rule: R10_6, Group: "The gate",
		Message: "{subject} is waiting because the etcd-open-calls ConfigMap cannot be read",
		Unblock: "check the API server's health; the operator clears a damaged ConfigMap once all voters have been healthy for " + timeouts.Text(timeouts.OpenCall), DegradedAfter: 30 * time.Minute},
	{Reason: RestartingAtNewAddress, Rule: R5_5, Group: "The gate",
		Message: "etcd on node {subject} is being restarted at the node's new address",
		Unblock: "wait; drains are blocked until it answers there", DegradedAfter: 30 * time.Minute},
	{Reason: WaitingForDrainedVoter, Rule: R21_1, Group: "The gate",
		Message: "{subject} cannot be removed while the node of {other} is drained: the other voters would be no quorum",
		Unblock: "finish the work on that node, and uncordon it", DegradedAfter: 60 * time.Minute},
	{Reason: WaitingForLeaderMove, Rule: R21_3, Group: "The gate", Traits: RoutineWait,
		Message: "{subject} is removed after it has transferred leadership",
		Unblock: "wait; if the transfer keeps failing, the operator's log has the error", DegradedAfter: 10 * time.Minute},
	{Reason: PeerLinkLosesPackets, Rule: R21_4, Group: "The gate",
		Message: "the link from {subject} to {other} on port 2380 loses too many packets to carry Raft",
		Unblock: "repair the network between these nodes, or replace one of them; " +
			"`oc debug node/{subject} -- chroot /host ss -ti dport = :2380` shows the retransmissions, and so does " + measurements,
		DegradedAfter: AtOnce},
	{Reason: PeerLinkDropsLargePackets, Rule: R21_4, Group: "The gate",
		Message: "the link from {subject} to {other} on port 2380 passes small packets, and drops those of full size",
		Unblock: "lower the MTU of both nodes, or raise that of the network between them; " +
			"`oc debug node/{subject} -- chroot /host ss -ti dport = :2380` shows the packet size (pmtu) and the retransmissions",
		DegradedAfter: AtOnce},
	{Reason: PeerLinkSlow, Rule: R21_4, Group: "The gate",
		Message:       "the link from {subject} to {other} on port 2380 has so much delay that a request takes longer than an election timeout",
		Unblock:       "check the route between these nodes; " + measurements + " shows the times",
		DegradedAfter: AtOnce},
	{Reason: PeerLinkFlaps, Rule: R21_4, Group: "The gate",
		Message:       "the link from {subject} to {other} on port 2380 flaps: it has failed several times within " + timeouts.Text(timeouts.CarryWindow),
		Unblock:       "repair the network between these nodes, or replace one of them; " + measurements + " shows the errors",
		DegradedAfter: AtOnce},
	{Reason: MemberDiskFull, Rule: R21_4, Group: "The gate",
		Message: "the disk of {subject} is full: it has less than the {need} MB that etcd needs for its WAL",
		Unblock: "free space, and leave /var/lib/etcd/member as it is; `oc debug node/{subject} -- chroot /host df -h /var/lib/etcd` " +
			"shows how much is left",
		DegradedAfter: AtOnce},
	{Reason: MemberDiskTooSlow, Rule: R21_4, Group: "The gate",
		Message:       "the disk of {subject} is too slow: its WAL syncs take {need} ms or more on average",
		Unblock:       "stop other work on that disk, or replace the node with one that has a faster disk; " + measurements + " shows the times",
		DegradedAfter: AtOnce},
	{Reason: MemberDiskHangs, Rule: R21_4, Group: "The gate",
		Message: "the disk of {subject} is too slow or hangs: no WAL sync finishes, and the member serves no reads",
		Unblock: "look for I/O errors with `oc debug node/{subject} -- chroot /host dmesg`; if the disk hangs and the other voters are healthy, " +
			"power off {subject}, because the API servers keep waiting for it; then repair the disk, or replace the node",
		DegradedAfter: AtOnce},
	{Reason: MemberUnsteady, Rule: R21_4, Group: "The gate",
		Message:       "{subject} has failed to serve reads in time several times within " + timeouts.Text(timeouts.CarryWindow),
		Unblock:       "check that node for restarts of etcd and for processor load; " + measurements + " shows the errors",
		DegradedAfter: AtOnce},
	{Reason: MemberNotSteadyYet, Rule: R21_6, Group: "The gate",
		Message: "{subject} is still starting, or has been away or slow within " + timeouts.Last(2*timeouts.CarryWindow),
		Unblock: "wait; if that lasts, " + measurements + " shows why"},
	{Reason: WaitingForWeakVoter, Rule: R21_6, Group: "The gate", Traits: BlocksSomeDrains,
		Message: "etcd cannot spare {subject} because {other}",
		Unblock: repairWeakness, DegradedAfter: 30 * time.Minute},
	{Reason: DrainsWaitForWeakVoter, Rule: R21_6, Group: "The gate",
		Message: "drains are blocked because {other}",
		Unblock: repairWeakness, DegradedAfter: 30 * time.Minute},
	{Reason: LearnerCannotCarry, Rule: R21_6, Group: "The gate",
		Message: "learner {subject} is not promoted because {other}",
		Unblock: repairWeakness, DegradedAfter: 10 * time.Minute},
	{Reason: LearnerAppliesNothing, Rule: R5_2, Group: "The gate",
		Message: "learner {subject} is behind the voters, and has applied nothing for " + timeouts.Text(timeouts.IdleLearner),
		Unblock: "check `oc logs -n openshift-etcd etcd-{subject} -c etcd`, and the disk of that node", DegradedAfter: 10 * time.Minute},
	{Reason: LeaderLeavesFailingDisk, Rule: R21_3, Group: "The gate",
		Message: "leadership moves from {subject}, whose disk is full or too slow for Raft, to {other}",
		Unblock: Nothing},

	{Reason: HoldInForce, Rule: R20_4, Group: "Holds",
		Message: "a hold on {subject} delays rollouts, defragmentation, planned rotation and leader moves until {other}",
		Unblock: waitOrResume},
	{Reason: HoldWindowOpen, Rule: R20_4, Group: "Holds",
		Message: "the maintenance window of {subject} is open until {other}",
		Unblock: Nothing},
	{Reason: HoldEnded, Rule: R20_4, Group: "Holds",
		Message: "the hold on {subject} ({other}) no longer delays anything",
		Unblock: Nothing},
	{Reason: HoldInvalid, Rule: R20_1, Group: "Holds",
		Message: "the etcd.openshift.io/hold annotation on {subject} is invalid, and counts as a hold without an end: {other}",
		Unblock: "replace it with `oc etcd hold`, or end the hold with `oc etcd resume`; add the node's name if it is on a node", DegradedAfter: AtOnce},
	{Reason: InstallHeld, Rule: R20_2, Group: "Holds",
		Message: "the install on node {subject} is waiting for {other}",
		Unblock: waitOrResume},
	{Reason: DefragmentationHeld, Rule: R20_2, Group: "Holds",
		Message: "the defragmentation of {subject} is waiting for {other}",
		Unblock: waitOrResume},
	{Reason: RotationHeld, Rule: R20_2, Group: "Holds",
		Message: "the rotation of the {subject} CA or of its certificates is waiting for {other}",
		Unblock: waitOrResume},
	{Reason: RotationOverridesHold, Rule: R20_3, Group: "Holds",
		Message: "the {subject} CA is unusable or has less than " + timeouts.Text(timeouts.HoldOfCA) + " left, so its rotation and rollouts go on in spite of holds",
		Unblock: Nothing},
	{Reason: BackupsCurrent, Rule: R16_1, Group: "Backups",
		Message: "the host has a backup from this hour",
		Unblock: Nothing},
	{Reason: BackupDue, Rule: R16_1, Group: "Backups",
		Message: "the next backup is due",
		Unblock: Nothing},
	{Reason: BackupFailed, Rule: R16_2, Group: "Backups",
		Message: "the backup on this host failed: {other}",
		Unblock: "fix the error in the message; earlier backups are kept, and the host retries every " + timeouts.Text(timeouts.BackupRetry), DegradedAfter: 3 * time.Hour},
	{Reason: BackupLate, Rule: R16_2, Group: "Backups",
		Message: "node {subject} has made no successful backup since {other}",
		Unblock: "check `oc logs -n openshift-etcd etcd-{subject} -c etcd-backup`", DegradedAfter: time.Hour},
	{Reason: BackupWaitsForMembers, Rule: R16_1, Group: "Backups",
		Message: "the backup is waiting for at most " + timeouts.Text(timeouts.BackupWait) + ", because {other}",
		Unblock: Nothing},
	{Reason: BackupWaitsForRoom, Rule: R16_2, Group: "Backups", Traits: VolatileText,
		Message: "the backup disk has {have} MiB free, and a backup needs {need} MiB",
		Unblock: "free space on the disk with /var/lib/etcd-auto-backup; backups always leave 20% of that disk free", DegradedAfter: 3 * time.Hour},
	{Reason: BackupExceedsShare, Rule: R16_2, Group: "Backups",
		Message: "backup {subject} takes {have} MiB, and the limit for all backups is {need} MiB, so no older backup is kept",
		Unblock: "mount a larger disk at /var/lib/etcd-auto-backup"},
	{Reason: BackupHistoryShort, Rule: R16_2, Group: "Backups",
		Message: "the disk has room for {have} of the {need} hourly backups that are needed to go back one day",
		Unblock: "free space on the disk with /var/lib/etcd-auto-backup, mount a larger disk there, or schedule backups to a PersistentVolumeClaim"},
	{Reason: BackupOfStoppedMember, Rule: R16_3, Group: "Backups",
		Message: "etcd does not answer on this host, so the latest changes may be missing",
		Unblock: "check the container log of etcd on this host", DegradedAfter: 3 * time.Hour},
	{Reason: BackupOfLateMember, Rule: R16_3, Group: "Backups",
		Message: "the member on this host is a learner or is cut off from the others, so the latest changes may be missing",
		Unblock: "wait until the learner is promoted, or check quorum and this host's connection to the other members", DegradedAfter: 3 * time.Hour},
	{Reason: BackupOfCorruptMember, Rule: R16_3, Group: "Backups",
		Message: "the member on this host has the CORRUPT alarm, or its alarms could not be read, so its data may differ from " +
			"that of the others",
		Unblock: "check `etcdctl alarm list`, and see docs/troubleshooting.md#members-hold-different-data", DegradedAfter: 3 * time.Hour},
	{Reason: BackupOfOutvotedMember, Rule: R16_3, Group: "Backups",
		Message: "the data of the member on this host differs from that of a majority of the voters",
		Unblock: "use the backups of another host, and see docs/troubleshooting.md#members-hold-different-data", DegradedAfter: 3 * time.Hour},
	{Reason: BackupLacksKeys, Rule: R16_3, Group: "Backups",
		Message: "the backup lacks the encryption keys {other}, so its Secrets and ConfigMaps cannot be read without a host that has them",
		Unblock: "use the backups of a host that runs kube-apiserver; if this is one, check its manifest and its encryption configuration"},
	{Reason: TrialsCurrent, Rule: R16_6, Group: "Backups",
		Message: "no test restore is due on this host",
		Unblock: Nothing},
	{Reason: TrialDue, Rule: R16_6, Group: "Backups",
		Message: "a test restore of backup {subject} is running",
		Unblock: Nothing},
	{Reason: TrialFailed, Rule: R16_6, Group: "Backups",
		Message: "the test restore of backup {subject} failed: {other}",
		Unblock: "copy a backup from another node to a safe place, and fix the error in the message; the host tests its next " +
			"backup", DegradedAfter: 3 * time.Hour},
	{Reason: TrialWaitsForMembers, Rule: R16_6, Group: "Backups",
		Message: "the next test restore is waiting until all members are healthy voters",
		Unblock: "see the EtcdMembersAvailable condition in `oc describe etcd cluster`"},
	{Reason: TrialWaitsForRoom, Rule: R16_6, Group: "Backups", Traits: VolatileText,
		Message: "the backup disk has {have} MiB free, and a test restore needs {need} MiB",
		Unblock: "free space on the disk with /var/lib/etcd-auto-backup", DegradedAfter: 72 * time.Hour},
	{Reason: TrialWaitsForMemory, Rule: R16_6, Group: "Backups", Traits: VolatileText,
		Message: "the host has {have} MiB of free memory, and a test restore needs {need} MiB",
		Unblock: "add memory to the host, or move other workloads off it", DegradedAfter: 72 * time.Hour},
	{Reason: JournalCurrent, Rule: R16_8, Group: "Backups",
		Message: "the journal records all changes",
		Unblock: Nothing},
	{Reason: JournalLate, Rule: R16_8, Group: "Backups", Traits: VolatileText,
		Message: "the journal has recorded nothing for more than " + timeouts.Text(timeouts.JournalLag),
		Unblock: "check that the member is a healthy voter, and read the log of the etcd-backup container of its pod"},
	{Reason: JournalGap, Rule: R16_8, Group: "Backups",
		Message: "no host's journal can restore the time from {subject} to the next backup",
		Unblock: "hosts take that backup within " + timeouts.Text(timeouts.GapBackup) + ", and this is reported for " +
			timeouts.Text(timeouts.GapReported) + "; the log of the etcd-backup container has the cause"},
	{Reason: JournalWaitsForRoom, Rule: R16_8, Group: "Backups",
		Message: "the disk has too little room for the journal to reach from one backup to the next",
		Unblock: "free space if the disk is nearly full, mount a larger one at /var/lib/etcd-auto-backup, or switch the journal off with " +
			"`oc annotate --overwrite etcd cluster etcd.openshift.io/journal=false`"},
	{Reason: JournalShort, Rule: R16_8, Group: "Backups",
		Message: "at this database size and write rate, the journal at times reaches back only {have} of {need} hours; it needs a disk of {other} GiB",
		Unblock: "enlarge the disk, or mount one of that size at /var/lib/etcd-auto-backup"},
	{Reason: JournalDiffers, Rule: R16_8, Group: "Backups",
		Message: "the journal does not lead from backup {subject} to backup {other}",
		Unblock: "use the journal of another host for that time, and check this host's disk; the next daily check may clear this"},
	{Reason: JournalNotOffsite, Rule: R16_8, Group: "Backups", Traits: VolatileText,
		Message: "the journal cannot be copied off site: {other}",
		Unblock: "check the etcd-offsite Secret in openshift-etcd and the object store; hosts catch up on the last 2 hours"},
	{Reason: OffsiteCopyCurrent, Rule: R16_7, Group: "Backups",
		Message: "the last off-site copy is {subject}",
		Unblock: Nothing},
	{Reason: OffsiteCopyLate, Rule: R16_7, Group: "Backups",
		Message: "no backup has been copied off site since {other}",
		Unblock: "see the EtcdBackupsCurrent condition, and the log of the etcd-backup container of the etcd pods"},
	{Reason: OffsiteSettingsInvalid, Rule: R16_7, Group: "Backups",
		Message: "the off-site settings are wrong: {other}",
		Unblock: "correct the etcd-offsite Secret in openshift-etcd, and check that the bucket exists in its region"},
	{Reason: OffsiteStoreUnreachable, Rule: R16_7, Group: "Backups",
		Message: "the object store cannot be reached: {other}",
		Unblock: "check the endpoint in the etcd-offsite Secret, and that the control-plane nodes reach it, through the cluster's proxy if there is one"},
	{Reason: OffsiteCertificateUntrusted, Rule: R16_7, Group: "Backups",
		Message: "the certificate of the object store is not trusted: {other}",
		Unblock: "put its CA into the key ca.crt of the etcd-offsite Secret, and use a host name of that certificate as the endpoint"},
	{Reason: OffsiteAccessDenied, Rule: R16_7, Group: "Backups",
		Message: "the object store denies access: {other}",
		Unblock: "check the credentials in the etcd-offsite Secret, that they have not expired and allow s3:PutObject and " +
			"s3:GetObject, whether the bucket demands server-side-encryption, and the node's clock"},
	{Reason: OffsiteStoreFull, Rule: R16_7, Group: "Backups",
		Message: "the object store is full: {other}",
		Unblock: "raise the bucket's quota, or let its lifecycle rule expire copies sooner"},
	{Reason: OffsiteStoreSlow, Rule: R16_7, Group: "Backups",
		Message: "the object store is too slow: {other}",
		Unblock: "check the store's load, and the bandwidth from the control-plane nodes"},
	{Reason: OffsiteCopyAltered, Rule: R16_7, Group: "Backups",
		Message: "the off-site copy was damaged on its way or in the store: {other}",
		Unblock: "check the object store and any proxy in front of it, and do not rely on that copy"},
	{Reason: OffsiteUploadFailed, Rule: R16_7, Group: "Backups",
		Message: "the backup could not be copied off site: {other}",
		Unblock: "correct what the message names; the host retries every " + timeouts.Text(timeouts.UploadRetry)},
	{Reason: OffsiteDirectoryShared, Rule: R16_7, Group: "Backups",
		Message: "the backup was copied off site, but {other}",
		Unblock: "in the cluster that is a clone, delete the etcd-offsite Secret or add a /PREFIX to its bucket; this clears within 3 hours"},
	{Reason: OffsiteSettingsRolledBack, Rule: R16_7, Group: "Backups",
		Message: "off-site copies have stopped, because a restore has rolled back the etcd-offsite Secret: {other}",
		Unblock: "make the Secret what it was before the restore, or accept it as it is with " +
			"`oc delete configmap etcd-offsite-before-restore -n openshift-etcd`; after a restore with other --settings than the host's, only that helps"},
	{Reason: RequestUnderWay, Rule: R16_4, Group: "Backups",
		Message: "a pod is taking the backup",
		Unblock: Nothing},
	{Reason: RequestDone, Rule: R16_4, Group: "Backups",
		Message: "the backup is in {subject}: {other}",
		Unblock: Nothing},
	{Reason: RequestFailed, Rule: R16_4, Group: "Backups",
		Message: "the backup failed: {other}",
		Unblock: "fix the error in the message, and create another EtcdBackup"},
	{Reason: RequestWaitsForAnother, Rule: R16_4, Group: "Backups",
		Message: "the backup is waiting for EtcdBackup {subject} to finish",
		Unblock: Nothing},
	{Reason: RequestWaitsForMember, Rule: R16_4, Group: "Backups",
		Message: "no node has an etcd member that can be backed up",
		Unblock: "check the control-plane nodes with `oc get nodes`"},
	{Reason: RequestWaitsForPod, Rule: R16_4, Group: "Backups",
		Message: "the backup pod has not started: {other}",
		Unblock: "check the pod and its PersistentVolumeClaim with `oc get pods,pvc -n openshift-etcd`"},
	{Reason: ScheduledBackupFailed, Rule: R16_4, Group: "Backups",
		Message: "the last backup of schedule {subject} failed",
		Unblock: "see the cause in `oc describe etcdbackup {other}`, fix it, and run `oc delete etcdbackup {other}` to retry", DegradedAfter: 3 * time.Hour},
	{Reason: RestorePossible, Rule: R17_1, Group: "Restores",
		Message: "no other host can keep the old cluster running",
		Unblock: Nothing},
	{Reason: RestoreRemovesMember, Rule: R17_1, Group: "Restores",
		Message: "the member on {subject} is removed from the old cluster, which is still serving",
		Unblock: Nothing},
	{Reason: RestoreWaitsForHost, Rule: R17_1, Group: "Restores",
		Message: "etcd is running on {subject} or can start there, which could cause a split brain",
		Unblock: "run `sudo /usr/local/bin/disable-etcd.sh` on {subject}"},
	{Reason: RestoreWaitsForSilent, Rule: R17_1, Group: "Restores",
		Message: "{subject} does not answer, and could keep the old cluster running",
		Unblock: "run `sudo /usr/local/bin/disable-etcd.sh` on {subject}; if it is switched off, add --lost {subject}, and keep " +
			"it off until the restore has finished"},
	{Reason: RestoreFindsStranger, Rule: R17_1, Group: "Restores",
		Message: "the address of {subject} answers with an unknown CA: either another cluster has got that address, or " +
			"this cluster's CA was rotated and the host could cause a split brain",
		Unblock: "if it is a host of this cluster, power it off and add --lost {subject}; if it belongs to another cluster, " +
			"leave it alone and add --override RestoreFindsStranger"},
	{Reason: RestoreWaitsForRoom, Rule: R17_1, Group: "Restores",
		Message: "the etcd data disk has {have} MiB free, and a restore needs {need} MiB",
		Unblock: "free space in /var/lib/etcd, for example by moving the before-restore-TIME and member-removed-archive-TIME directories to another disk"},
	{Reason: RestoreOutdated, Rule: R17_1, Group: "Restores",
		Message: "the prepared data is out of date, because {other}",
		Unblock: "run the command again"},
	{Reason: RestoreOfOneMember, Rule: R17_6, Group: "Restores",
		Message: "ETCD_ETCDCTL_RESTORE asks to restore one member, but a restore rolls back the whole cluster",
		Unblock: "to repair one member, see docs/restore.md#a-damaged-member; to roll back the whole cluster, unset the variable"},
	{Reason: BackupOfAnotherCluster, Rule: R17_6, Group: "Restores", Traits: Overridable,
		Message: "the backup may be from another cluster: {other}",
		Unblock: "choose a backup from /var/lib/etcd-auto-backup; to bring a lost cluster back on new hosts, use " +
			"`oc etcd rebuild` and not a new installation"},
	{Reason: BackupOfAnotherRelease, Rule: R17_6, Group: "Restores", Traits: Overridable,
		Message: "the backup is from OpenShift {subject}, and this cluster runs {other}",
		Unblock: "choose a backup from {other}, unless the control-plane hosts still run {subject}"},
	{Reason: EncryptionKeyInBackup, Rule: R17_6, Group: "Restores", Traits: Overridable,
		Message: "the API server on this host lacks encryption key {subject}, so it could not read the restored Secrets and ConfigMaps",
		Unblock: "run `sudo /usr/local/bin/restore-encryption-keys.sh {other}` on each control-plane host, which takes the key from the backup"},
	{Reason: EncryptionKeyLost, Rule: R17_6, Group: "Restores", Traits: Overridable,
		Message: "neither the API server on this host nor the backup has encryption key {subject}, which the restored Secrets and ConfigMaps need",
		Unblock: "put the backup's static_kuberesources_TIME.tar.gz beside its snapshot, or choose a newer backup"},
	{Reason: EncryptionKeyNotKept, Rule: R17_6, Group: "Restores", Traits: Overridable,
		Message: "the API servers use encryption key {subject}, which cannot be added to the restored data, so objects written with it would become unreadable",
		Unblock: "run `sudo /usr/local/bin/restore-encryption-keys.sh --replace BACKUP` on each control-plane host, with a backup of the data " +
			"to restore; the API is then down until you restore"},
	{Reason: EncryptionKeyElsewhere, Rule: R17_6, Group: "Restores", Traits: Overridable,
		Message: "the API servers have encryption keys that are newer than the backup, and this host has no API server to take them from",
		Unblock: "restore on a control-plane host that runs an API server, unless none of those hosts will return"},
	{Reason: RestoreInProgress, Rule: R17_9, Group: "Restores", Traits: ShownInRestore,
		Message: "restored from {subject}; {have} of {need} members are back",
		Unblock: Nothing},
	{Reason: RestoreStalled, Rule: R17_9, Group: "Restores",
		Message: "restored from {subject}; {have} of {need} members are back, and none has joined for " + timeouts.Text(timeouts.RestoreJoin),
		Unblock: "see the ClusterMemberControllerProgressing condition, or run `oc etcd explain`"},
	{Reason: FormerClusterServes, Rule: R17_1, Group: "Restores",
		Message: "split brain: the cluster from before the restore has quorum again, and serves on {subject}",
		Unblock: "run `sudo /usr/local/bin/disable-etcd.sh` on each of these hosts, or switch them off; their data is kept", DegradedAfter: AtOnce},
	{Reason: FormerHostUnverified, Rule: R17_1, Group: "Restores",
		Message: "a split brain cannot be ruled out: {subject} had a member before the restore, and has a server on etcd's port " +
			"that the operator cannot ask, for example because it has another CA",
		Unblock: "if that is a host of the old cluster, run `sudo /usr/local/bin/disable-etcd.sh` there, or switch it off; " +
			"if its address belongs to another cluster by now, no action is needed"},
	{Reason: FormerHostsUnknown, Rule: R17_1, Group: "Restores",
		Message: "a split brain cannot be ruled out, because the hosts from before the last restore are not known: {other}",
		Unblock: "if this lasts, check that each of those hosts has rejoined or is off for good; " +
			"`etcdctl del etcd.openshift.io/restore` then ends this report"},
	{Reason: RebuildNotRestored, Rule: R17_11, Group: "Restores",
		Message: "this cluster was not restored from that backup",
		Unblock: "check --kubeconfig"},
	{Reason: RebuildLostKubeletRuns, Rule: R17_11, Group: "Restores",
		Message: "the kubelet of {subject} has run since the backup",
		Unblock: "if that is a lost host, switch it off for good, run `oc delete lease -n kube-node-lease {subject}`, and run this again"},
	{Reason: RebuildWaitsForKubelet, Rule: R17_11, Group: "Restores",
		Message: "no kubelet named {subject} has reached the API server since the restore",
		Unblock: "check that this is the name that rebuild.sh printed, and that `api-int` leads to that host"},
	{Reason: LaterSourceExists, Rule: R17_14, Group: "Restores", Traits: Overridable,
		Message: "{subject} has later data",
		Unblock: "to keep those writes, run {other}"},
	{Reason: DataOutvoted, Rule: R17_6, Group: "Restores", Traits: Overridable,
		Message: "{subject} differs from the data of a majority of the voters",
		Unblock: "run disable-etcd.sh here and the command on another host, or restore a backup; going on would copy " +
			"the damage to every member"},
	{Reason: BackupArchiveDamaged, Rule: R17_6, Group: "Restores", Traits: Overridable,
		Message: "the backup is damaged: {other}",
		Unblock: "the snapshot is intact, and --force restores it without the archive's keys and CAs"},
	{Reason: EncryptionKeysUnreadable, Rule: R17_6, Group: "Restores", Traits: Overridable,
		Message: "cannot check the encryption keys: {other}",
		Unblock: "repair that file, or copy it again"},
	{Reason: BackupCAsUnknown, Rule: R17_6, Group: "Restores", Traits: Overridable,
		Message: "the backup's CAs are unknown, since its ConfigMaps are encrypted, and this host may no longer trust them",
		Unblock: "put its static_kuberesources_TIME.tar.gz beside the snapshot"},
	{Reason: BackupCAsExpired, Rule: R17_6, Group: "Restores", Traits: Overridable,
		Message: "all CAs of the backup have expired, so neither the operator nor a restarted API server could reach etcd",
		Unblock: "restore a newer backup"},
	{Reason: OnlyArbiterLeft, Rule: R17_11, Group: "Restores", Traits: Overridable,
		Message: "this host is an arbiter and no master answers, so no API server and no operator would run after the restore",
		Unblock: "if the masters are gone for good, run cluster-backup.sh here, and give that backup to `oc etcd rebuild`; " +
			"see docs/rebuild.md#only-the-arbiter-is-left"},
	{Reason: ClockBehindData, Rule: R17_2, Group: "Restores", Traits: Overridable,
		Message: "this host's clock shows {subject}, but data was written at {other}, so revisions could fall and clients miss changes",
		Unblock: "check the time with `timedatectl`, and correct it before you restore"},
	{Reason: RebuildOfAnotherCluster, Rule: R17_11, Group: "Restores",
		Message: "this API server belongs to another cluster than the backup",
		Unblock: "check --kubeconfig, and that `api` leads to the new host"},
	{Reason: QuorumNotLost, Rule: R17_5, Group: "Restores",
		Message: "the cluster has quorum, so it needs no restore",
		Unblock: "leave the members that serve running; to repair or replace another, see docs/troubleshooting.md#a-member-is-down"},
	{Reason: LaterDataElsewhere, Rule: R17_5, Group: "Restores", Traits: Overridable,
		Message: "{subject} has data up to revision {have}, and this host only up to {need}",
		Unblock: "run the command on {subject} instead, unless its data is damaged"},
}
