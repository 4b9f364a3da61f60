package model

// moveKind is one kind of move, of the operator or of the environment.
type moveKind uint8

const (
	// Moves of the operator: one write each.
	opAddLearner moveKind = iota
	opPromote
	opRemove
	opAddHook
	opRepairHook
	opRemoveHook
	opCreateGuard
	opDeleteGuard
	opSetBudget
	opDeleteBudget
	opWriteEndpoints
	opCreateRevision
	opCreateBadRevision
	opInstall
	opMakeInstaller
	opStopInstaller
	opMoveLeader
	opDefragment
	opUnlock
	opHandOver
	opLeaveCutLink
	opMakeRestarter
	opStopRestarter
	opUpdatePeerURL
	opClaim
	opCordon

	// Moves of the environment that nobody has to be afraid of.
	machineAppears
	hostComesUp
	nodeIsLinked
	installLands
	installerIsGone
	etcdComesBack
	installIsDone
	learnerStarts
	learnerCatchesUp
	nodeSilenceIsReported
	guardReadinessIsReported
	evictionsAreComputed
	drainBegins
	drainEvictsGuard
	hostIsDestroyed
	nodeIsRemoved
	machineIsRemoved
	machineFails
	deadMachineIsDeleted
	leftNodeIsDeleted
	orphanIsRemovedByHand
	backOffPasses
	upkeepEvictsGuard
	upkeepReboots
	rebootEnds
	upkeepEnds
	timePasses
	probePeriodPasses
	cutHeals
	apiServerRolls
	apiPodIsReplaced
	blockingNodeIsDeleted
	revisionIsCorrected
	exclusionIsTakenBack
	foreignHookIsRemoved
	migrationEnds
	factIsKnownAgain
	sizeIsChanged
	defragmentationBegins
	defragmentationEnds
	linkIsReported
	linkIsRepaired
	cutMachineIsDeleted
	callsAreRuledOut
	restartLands
	restarterIsGone
	addressIsPublished
	diskIsRepaired
	weakMachineIsDeleted
	operatorReturns

	// Faults, each with a budget.
	faultDeletion
	faultHostDeath
	faultKubeletStop
	faultAPIServerBreaks
	faultMemberCrash
	faultOperatorCrash
	faultHookStrip
	faultHookTheft
	faultUpkeep
	faultRevisionWish
	faultOperatorCut
	faultPeerCut
	faultExtraMachine
	faultFailedProvisioning
	faultLostAddresses
	faultReusedAddress
	faultForcedDeletion
	faultLostNode
	faultDrainExclusion
	faultGuardEnd
	faultGuardChange
	faultForeignHook
	faultMigration
	faultInstallerLoss
	faultManifestLoss
	faultDataLoss
	faultFragmentation
	faultHold
	faultBlinding
	faultLinkCut
	faultOneWayCut
	faultLateRemoval
	faultLatePromotion
	faultLateDefragmentation
	faultTakeover
	faultNewAddress
	faultLearnerUpdate
	faultAdvisedHostLoss
	faultAdvisedRemoval
	faultWeakening
	faultOperatorLoss

	// Moves that need no budget, and that may never happen.
	chanceLinkHeals
	chanceDiskRecovers
	chanceRemovalLands
	chancePromotionLands
	chanceDefragmentationLands
	chanceLateWriteLands

	moveKinds
)

// moveWords say each move in words; % stands for the slot it is about.
var moveWords = [moveKinds]string{
	opAddLearner:        "operator: add a learner on %",
	opPromote:           "operator: promote %",
	opRemove:            "operator: remove member %",
	opAddHook:           "operator: add the hook to machine %",
	opRepairHook:        "operator: repair the hook of machine %",
	opRemoveHook:        "operator: remove the hook from machine %",
	opCreateGuard:       "operator: create the guard on %",
	opDeleteGuard:       "operator: delete the guard on %",
	opSetBudget:         "operator: set the budget",
	opDeleteBudget:      "operator: delete the budget",
	opWriteEndpoints:    "operator: write etcd-endpoints",
	opCreateRevision:    "operator: create a revision",
	opCreateBadRevision: "operator: create a revision that never becomes ready",
	opInstall:           "operator: make the latest revision the target of %",
	opMakeInstaller:     "operator: make an installer pod on %",
	opStopInstaller:     "operator: delete the installer pod on %, and its target",
	opMoveLeader:        "operator: have % hand over leadership",
	opDefragment:        "operator: take the lock, and ask % to defragment",
	opUnlock:            "operator: give back the lock",
	opHandOver:          "operator: have % hand over leadership before its removal",
	opLeaveCutLink:      "operator: have % hand over leadership because of its cut link or its disk",
	opMakeRestarter:     "operator: make the pod that restarts % at its new address",
	opStopRestarter:     "operator: delete the pod that restarts %",
	opUpdatePeerURL:     "operator: update the peer URL of %",
	opCordon:            "operator: cordon the lost node %",
	opClaim:             "operator: claim the budget and the guards",

	machineAppears:           "a replacement machine % appears",
	hostComesUp:              "host % comes up and its node appears",
	nodeIsLinked:             "machine % gets its nodeRef",
	installLands:             "the installer pod replaces the etcd pod of %",
	installerIsGone:          "the deleted installer pod on % is gone",
	etcdComesBack:            "etcd on % comes back",
	installIsDone:            "the install on % is noted as done",
	learnerStarts:            "learner % starts",
	learnerCatchesUp:         "learner % has caught up",
	nodeSilenceIsReported:    "node % is reported NotReady",
	guardReadinessIsReported: "the readiness of the guard on % is reported",
	evictionsAreComputed:     "the disruption controller computes what is allowed",
	drainBegins:              "the machine controller cordons node % to drain it",
	drainEvictsGuard:         "the machine controller has drained %",
	hostIsDestroyed:          "the machine controller destroys host %",
	nodeIsRemoved:            "node % is removed",
	machineIsRemoved:         "machine % is removed",
	machineFails:             "machine % is reported Failed",
	deadMachineIsDeleted:     "a health check deletes machine %",
	leftNodeIsDeleted:        "a person deletes node %, as advised",
	orphanIsRemovedByHand:    "a person removes the healthy orphan %, as advised",
	backOffPasses:            "the pause before the hook of % is written again ends",
	upkeepEvictsGuard:        "an upgrade has drained %",
	upkeepReboots:            "an upgrade reboots %",
	rebootEnds:               "% is back from its reboot",
	upkeepEnds:               "an upgrade uncordons %",
	timePasses:               "time passes for %",
	probePeriodPasses:        "a probe period passes for %",
	cutHeals:                 "% is reachable again",
	apiServerRolls:           "kube-apiserver on % takes the current etcd-endpoints",
	apiPodIsReplaced:         "the Deployment stops its outdated pod on %",
	blockingNodeIsDeleted:    "an administrator deletes node %, which blocks a rollout",
	revisionIsCorrected:      "a person corrects what broke the revision",
	exclusionIsTakenBack:     "a person takes back that % is excluded from draining",
	foreignHookIsRemoved:     "the owner of the other hook on machine % removes it",
	migrationEnds:            "machine % has migrated",
	factIsKnownAgain:         "what could not be read is readable again",
	sizeIsChanged:            "an administrator changes the size in the install-config",
	defragmentationBegins:    "% begins to defragment",
	defragmentationEnds:      "% has defragmented",
	linkIsReported:           "a probe period passes for the cut link",
	linkIsRepaired:           "an administrator repairs a link of %",
	cutMachineIsDeleted:      "an administrator deletes machine % because of its cut link",
	callsAreRuledOut:         "all voters were healthy for long, which rules out the calls about %",
	restartLands:             "the pod restarts % at its new address",
	restarterIsGone:          "the deleted pod that would restart % is gone",
	addressIsPublished:       "% publishes its new client URL",
	diskIsRepaired:           "an administrator repairs the disk of %",
	weakMachineIsDeleted:     "an administrator deletes machine % because of its disk",
	operatorReturns:          "the operator works again",

	faultDeletion:            "a person deletes machine %",
	faultHostDeath:           "host % dies",
	faultKubeletStop:         "the kubelet on % stops for good",
	faultAPIServerBreaks:     "no kube-apiserver gets ready on % any more",
	faultMemberCrash:         "etcd on % crashes",
	faultOperatorCrash:       "the operator crashes and starts again",
	faultHookStrip:           "a person strips the hook from machine %",
	faultHookTheft:           "somebody overwrites the owner of the hook of machine %",
	faultUpkeep:              "an upgrade cordons %",
	faultRevisionWish:        "a person changes etcd's configuration",
	faultOperatorCut:         "the operator alone cannot reach %",
	faultPeerCut:             "% is cut off from its peers",
	faultExtraMachine:        "a person adds machine %",
	faultFailedProvisioning:  "machine % fails before it has a host",
	faultLostAddresses:       "machine % loses its addresses",
	faultReusedAddress:       "a replacement machine % appears with the address of a lost host",
	faultForcedDeletion:      "a person force-deletes machine %",
	faultLostNode:            "somebody deletes the node of the lost host %",
	faultDrainExclusion:      "a person excludes machine % from draining",
	faultGuardEnd:            "the guard on % ends",
	faultGuardChange:         "all guards differ from what is wanted now",
	faultForeignHook:         "somebody adds another hook to machine %",
	faultMigration:           "machine % begins to migrate to the other API",
	faultInstallerLoss:       "the installer pod on % fails before it has done anything",
	faultManifestLoss:        "the manifest of etcd on % is lost",
	faultDataLoss:            "the data of etcd on % are lost",
	faultHold:                "an administrator's hold begins or ends",
	faultFragmentation:       "half of the database of % becomes free space",
	faultBlinding:            "something cannot be read any more",
	faultLinkCut:             "a link is cut",
	faultOneWayCut:           "a link is cut in the direction from %",
	faultLateRemoval:         "operator: ask for the removal of %, and get no answer",
	faultLatePromotion:       "operator: ask for the promotion of %, and get no answer",
	faultLateDefragmentation: "operator: ask % to defragment, get no answer, and give back the lock",
	faultTakeover:            "another operator takes the lease while this write is on its way",
	faultNewAddress:          "node % gets a new address",
	faultLearnerUpdate:       "an administrator updates the peer URL of learner %",
	faultAdvisedHostLoss:     "an administrator deletes the machine or node %, as a last resort says",
	faultAdvisedRemoval:      "an administrator removes member %, as a last resort says",
	faultWeakening:           "the disk of % becomes too slow, and it still answers probes",
	faultOperatorLoss:        "the operator stops, or loses the API",

	chanceDiskRecovers:         "the disk of % recovers",
	chanceLinkHeals:            "a link of % heals",
	chanceRemovalLands:         "the removal of % lands",
	chancePromotionLands:       "the promotion of % lands",
	chanceDefragmentationLands: "the defragmentation of % lands",
	chanceLateWriteLands:       "the write of the deposed operator lands",
}

// isFault reports whether a move is a fault or a chance; all others count as progress when the way to the goal is looked for.
func (k moveKind) isFault() bool { return k >= faultDeletion }

// move is one move: what kind, about which slot; -1 when about none.
type move struct {
	kind moveKind
	slot int8
}

// step is a move and where it leads.
type step struct {
	move
	to state
}
