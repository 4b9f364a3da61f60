# How the operator is broken, and what a scenario must find then.
#
# function  FOLDER.FUNCTION or FOLDER.TYPE.METHOD of the operator
# begin     Go statements that are put at the beginning of its body. They see its
#           receiver, its parameters and what its file imports; after a return nothing
#           of the body is left.
# beside    the rest of a file that is put beside it, for what must outlive a call
#
# Prefer functions below pkg/decide, and a lie about the facts to a new answer: both
# outlive a rewrite.
- scenario: replace-one
  rule: R6.3
  about: a healthy voter is removed while one fewer than desired would remain
  changes: &one-fewer
  - function: pkg/decide/gate.question.checkHealthyRemoval
    begin: |
      q.Desired.Replicas--
      defer func() { q.Desired.Replicas++ }()
  breaks: no healthy voter is removed that desired needs [I1 R6.3]
- scenario: replace-one
  rule: R4.4
  about: the hook of a deleting Machine is removed while it hosts a member
  changes: &hosts-nobody
  - function: pkg/decide/facts.View.Hosting
    begin: return False, nil
  breaks: a deleting Machine keeps the hook while it hosts a member [I8 R4.4]
- scenario: replace-one
  rule: R9.2
  about: no condition reports which Machine is being replaced
  changes:
  - function: pkg/operator/membership.progressLines
    begin: return nil
  breaks: a condition names every deleting Machine, with a Reason [L4 R9.1 R9.2]
- scenario: replace-one
  rule: R13.1
  about: the etcd pod is another one every minute, though nobody has set anything
  changes:
  - function: pkg/operator/targetconfig.Pod
    begin: s.Quota += minutes()
    beside: |
      import "time"

      func minutes() int64 { return time.Now().Unix() / 60 }
  breaks: no revision is made but for what the scenario changed [R13.1]
- scenario: change-a-setting
  rule: R8.2
  about: a voter's node takes a revision at any time, like one that hosts none
  changes: &all-at-once
  - function: pkg/decide/rollout.revisionNode.allowed
    begin: return MayStart
  - function: pkg/decide/gate.otherVoterNode
    begin: return ""
  breaks: a restart for a new revision leaves a quorum [I11 R8.2]
- scenario: redeployment-during-replacement
  rule: R8.2
  about: a voter's node takes a revision at any time, like one that hosts none
  changes: *all-at-once
  breaks: a restart for a new revision leaves a quorum [I11 R8.2]
- scenario: host-dies-during-rollout
  rule: R8.2
  about: voters count that have died
  changes:
  - function: pkg/decide/gate.question.staysUp
    begin: return true
  - function: pkg/decide/gate.question.checkPeerLinks
    begin: return reason.Finding{}
  breaks: "did not hold all the time"
- scenario: lost-manifest
  rule: R13.4
  about: what the node status says is believed, although no etcd runs there
  changes:
  - function: pkg/decide/rollout.revisionNode.lostManifest
    begin: return false
  breaks: Reason:ManifestMovedAway
- scenario: lost-manifest
  rule: R13.4
  about: a manifest is put back at once
  changes:
  - function: pkg/operator/installer.MissingPods.AddFacts
    begin: return
  breaks: expect condition InstallerControllerProgressing
- scenario: faulty-build
  rule: R13.11
  about: a build that comes without a revision reaches no host
  changes:
  - function: pkg/decide/rollout.MayTakeBinary
    begin: return false
  breaks: brought
- scenario: restore-with-override
  rule: R8.2
  about: the unsafe override restarts a voter while the cluster grows back
  changes: &never-grows-back
  - function: pkg/decide/gate.question.isGrowingBack
    begin: return false
  # A step notices a restart before the second voter is promoted, and the verdict one after that.
  breaks: R8.2]
- scenario: restore-with-moved-manifests
  rule: R8.2
  about: the unsafe override restarts a voter while the cluster grows back
  changes: *never-grows-back
  breaks: R8.2]
- scenario: refused-setting
  rule: R13.6
  about: the first revision is tried, and then the new one is installed
  changes:
  - function: pkg/operator/installer.controller.fillTrial
    begin: revision = "1"
  breaks: expect condition NodeInstallerDegraded
- scenario: backups
  rule: R16.4
  about: no pod is made for a backup that somebody asks for
  changes:
  - function: pkg/operator/backup.requests.make
    begin: return nil
  breaks: for name in one two three
- scenario: defragment
  rule: R18.1
  about: no database is worth defragmenting
  changes:
  - function: pkg/decide/facts.IsFragmented
    begin: return false
  breaks: size * 73e4
- scenario: hanging-helpers
  rule: R13.4
  about: a node whose guard is not ready gets its revision again
  changes:
  - function: pkg/decide/rollout.draft.isCurrent
    begin: |
      if !p.Guarded(n.Node) {
        return false
      }
  - function: pkg/decide/gate.question.staysUp
    begin: return true
  - function: pkg/decide/gate.question.checkPeerLinks
    begin: return reason.Finding{}
  breaks: nothing is installed
- scenario: rotate-signer
  rule: R14.3
  about: certificates are issued from a new signer before anybody trusts it
  changes:
  - function: pkg/decide/certificates.draft.trustsNewest
    begin: return true
  breaks: stored-client.pem
- scenario: replace-created-first
  rule: R6.2
  about: a voter that is too many is removed although nobody deletes its Machine
  changes:
  - function: pkg/decide/membership.draft.explainStaying
    begin: |
      if p.Voters > p.Desired.Replicas {
        p.considerReplaced(m)
        return
      }
  breaks: no healthy voter is removed whose Machine stays [R6.2 R6.4]
- scenario: replace-three-at-once
  rule: R5.1
  about: a learner is added, whoever else is joining
  changes:
  - function: pkg/decide/membership.draft.checkMembersForAdd
    begin: &nobody "p = &draft{View: &facts.View{}}"
  breaks: there is one learner at a time [R5.1]
- scenario: dead-host
  rule: R6.1
  about: a dead member waits for its replacement, which cannot join beside it
  changes: &dead-waits
  - function: pkg/decide/membership.draft.checkDeadLongEnough
    begin: |
      if p.HealthyVoters < p.Desired.Replicas {
        return aboutMember(m, reason.WaitingToConfirmMemberIsDead)
      }
  breaks: is gone [L1]
- scenario: learner-host-dies
  rule: R6.5
  about: the learner of a deleting Machine stays
  changes:
  - function: pkg/decide/membership.draft.considerRemoval
    begin: |
      if m.Learner {
        return
      }
  breaks: is gone [L1]
- scenario: operator-killed
  rule: R4.4
  about: the hook is removed only by a process that saw the deletion begin, and so by none after a restart
  changes:
  - function: pkg/decide/hook.decideHook
    begin: |
      if !machine.Deleting {
        seenLive.Store(machine.UID, true)
      } else if _, seen := seenLive.Load(machine.UID); !seen {
        hosting = facts.Unknown
      }
    beside: |
      import "sync"

      var seenLive sync.Map
  breaks: is gone [L1]
- scenario: escape-hatch
  rule: R4.3
  about: the hook comes back to a deleting Machine that somebody took it from
  changes: &hook-comes-back
  - function: pkg/decide/hook.decideStripped
    # At once, it might be back before the lab has seen it gone.
    begin: if time.Since(strippedAt()) > 5*time.Second { return decideLive(machine) }
    beside: |
      import ("sync"; "time")

      var strippedAt = sync.OnceValue(time.Now)
  - function: pkg/operator/hook.sameAndStaying
    begin: return nil
  breaks: the hook does not come back
- scenario: cluster-api
  rule: R4.9
  about: a Machine gets no pre-terminate hook, so nothing holds its host where Cluster API skips the drain
  changes:
  - function: pkg/observe.Objects.InClusterAPI
    begin: return false
  breaks: the Machine stays while its member votes
- scenario: cluster-api-escape-hatch
  rule: R4.3
  about: the hooks come back to a deleting Machine of Cluster API
  changes: *hook-comes-back
  breaks: the hooks do not come back
- scenario: two-addresses
  rule: R3
  about: only the first address of a Machine says which member it hosts
  changes:
  - function: pkg/decide/facts.View.claims
    begin: |
      for _, machine := range v.SortedMachines {
        if len(machine.Addresses) > 0 && Share(machine.Addresses[:1], m.PeerAddresses) {
          into = append(into, machine)
        }
      }
      return into
  breaks: a deleting Machine keeps the hook while it hosts a member [I8 R4.4]
- scenario: hook-of-an-older-operator
  rule: R4.5
  about: the hook is removed by a server-side apply, which leaves an entry that another manager wrote
  changes:
  - function: pkg/operator/hook.controller.remove
    begin: |
      empty := fmt.Appendf(nil, `{"apiVersion":"machine.openshift.io/v1beta1","kind":"Machine","metadata":{"name":%q,"uid":%q}}`, machine.Name, machine.UID)
      _, err := c.machines.Patch(ctx, machine.Name, types.ApplyPatchType, empty, metav1.PatchOptions{FieldManager: Name, Force: new(true)})
      return err
  breaks: is gone [L1]
- scenario: two-drains-no-deadlock
  rule: R7.4
  about: the guard on a node that hosts no member stays
  changes:
  - &guard-stays
    function: pkg/decide/guard.draft.judgePod
    begin: |
      if n.guard != nil && n.voter == nil && n.learner == nil {
        return Pod{Action: PodKeep, Finding: reason.Finding{Reason: reason.GuardInPlace}}
      }
  breaks: "expect event QuorumGuardRemoved: not so within"
- scenario: rollout-held-back
  rule: R6.2
  about: a voter is removed while an install is in flight
  changes:
  - function: pkg/decide/facts.Snapshot.MayBeInstalling
    begin: return false
  breaks: "did not hold all the time: member("
- scenario: two-voters-left-no-drain
  rule: R7.2
  about: the budget has no floor of a quorum
  changes:
  - function: pkg/decide/guard.draft.minAvailable
    begin: return max(p.currentMachines()-1, 0)
  breaks: the budget never allows an eviction that quorum cannot bear [I10 R7.2]
- scenario: leader-is-replaced
  rule: R6.7
  about: a voter that leads is removed without moving leadership before
  changes:
  - function: pkg/decide/membership.draft.nextLeader
    begin: return 0
  breaks: leadership transfer finished
- scenario: learner-is-no-vote-for-the-guard
  rule: R7.2
  about: a guard counts for a vote as soon as it is Ready
  changes:
  - &guard-is-vote
    function: pkg/decide/guard.draft.guardsWithoutVote
    begin: return nil
  breaks: budget.minAvailable == 3
- scenario: drain-during-replacement
  rule: R7.2
  about: drains do not wait until a surplus voter is gone
  changes:
  - function: pkg/decide/guard.draft.surplusIsLeaving
    begin: return false
  breaks: no guard is removed while the old member is there
- scenario: set-rolling-update
  rule: R4.4
  about: the hook of a deleting Machine is removed while it hosts a member
  changes: *hosts-nobody
  breaks: a deleting Machine keeps the hook while it hosts a member [I8 R4.4]
- scenario: set-rolling-update-one-sick
  rule: R4.4
  about: the hook of a deleting Machine is removed while it hosts a member
  changes: *hosts-nobody
  breaks: a deleting Machine keeps the hook while it hosts a member [I8 R4.4]
- scenario: crds-of-4-22
  rule: R4.4
  about: the hook of a deleting Machine is removed while it hosts a member
  changes: *hosts-nobody
  breaks: a deleting Machine keeps the hook while it hosts a member [I8 R4.4]
- scenario: crds-vendored
  rule: R4.4
  about: the hook of a deleting Machine is removed while it hosts a member
  changes: *hosts-nobody
  breaks: a deleting Machine keeps the hook while it hosts a member [I8 R4.4]
- scenario: set-on-delete
  rule: R6.3
  about: a healthy voter is removed while one fewer than desired would remain
  changes: *one-fewer
  breaks: no healthy voter is removed that desired needs [I1 R6.3]
- scenario: gitops-fights-hook
  rule: R4.6
  about: a stripped hook is written again after a second, however often that was done
  changes:
  - function: pkg/decide/hook.BackOff
    begin: n = min(n, 1)
  breaks: echo $n writes
- scenario: learner-partitioned
  rule: R5.2
  about: a learner is promoted that does not answer
  changes:
  - function: pkg/decide/membership.checkLearnerHealthy
    begin: return reason.Finding{}
  - &any-index
    function: pkg/decide/membership.draft.checkLearnerCaughtUp
    begin: return reason.Finding{}
  - function: pkg/decide/membership.draft.checkGateAllowsVote
    begin: return reason.Finding{}
  # etcd itself refuses a learner that has fallen behind, and the condition then quotes etcd.
  breaks: Contains:learner master-3 is not healthy
- scenario: foreign-hook
  rule: R4.5
  about: a hook is removed with all others beside it
  changes:
  - function: pkg/operator/hook.controller.remove
    begin: |
      _, err := c.machines.Patch(ctx, machine.Name, types.MergePatchType, []byte(`{"spec":{"lifecycleHooks":{"preDrain":null}}}`), metav1.PatchOptions{FieldManager: Name})
      return err
  breaks: the hooks of others stay in their order
- scenario: two-dead-of-five
  rule: R6.1
  about: a dead member is removed only while as many as desired are healthy
  changes: *dead-waits
  breaks: is gone [L1]
- scenario: kubelet-stopped
  rule: R6.8
  about: a revision is waited for that can never come to a lost node
  changes:
  - function: pkg/decide/gate.question.checkNoInstall
    begin: |
      if q.subject.NodePresent() && q.subject.Node.Etcd.Revision != q.LatestRevision {
        return q.aboutMember(reason.WaitingForInstall)
      }
  breaks: is gone [L1]
- scenario: rollouts-stuck-on-a-lost-node
  rule: R6.2
  about: a rollout is waited for that waits for the leaving node
  changes:
  - function: pkg/decide/membership.draft.waitsForRemoval
    begin: return false
  breaks: is gone [L1]
- scenario: rollouts-stuck-on-a-lost-node
  rule: R4.12
  about: a lost node is left to wait for a drain that waits for it
  changes:
  - function: pkg/decide/hook.waitsForOtherDrain
    begin: return false
  breaks: is gone [L1]
- scenario: api-server-keeps-its-members
  rule: R6.2
  about: the pods of openshift-apiserver are not asked
  changes:
  - function: pkg/observe.conversion.convertAPIServerPods
    begin: return
  breaks: "did not hold all the time"
- scenario: drain-before-the-new-member
  rule: R7.2
  about: a Machine counts only when it has a node
  changes:
  - function: pkg/decide/guard.draft.isCurrent
    begin: |
      if machine.NodeRef == "" {
        return false
      }
  breaks: "wait until budget.disruptionsAllowed == 0"
- scenario: api-down-restart
  rule: R10.2
  about: what watches reported last is believed, and a change made, although neither can be confirmed
  changes:
  - function: pkg/operator/pass.Operator.Confirm
    begin: return p, nil
  - function: pkg/operator/pass.Calls.sendRecorded
    begin: return send(ctx)
  - function: pkg/observe/live.cached.read
    begin: |
      c.mu.Lock()
      c.failure = nil
      c.mu.Unlock()
  - function: pkg/decide/gate.question.checkNoInstall
    begin: return reason.Finding{}
  - function: pkg/decide/membership.draft.checkAPIServerEndpoints
    begin: return reason.Finding{}
  breaks: nobody is removed while the operator cannot see the API server
- scenario: ipv6
  rule: R11
  about: a member's address is one of IPv4, whatever the service network is
  changes: &ipv4
  - function: pkg/decide/facts.PeerAddressOfFamily
    begin: 'serviceNetworks = []string{"172.30.0.0/16"}'
  breaks: wait until member("master-3").voter
- scenario: leader-partitioned-during-promotion
  rule: R5.2
  about: a learner is promoted beside a voter that does not answer
  changes:
  - function: pkg/decide/membership.draft.checkAllVotersHealthy
    begin: *nobody
  - *any-index
  breaks: "did not hold all the time"
- scenario: bystanders
  rule: R14.10
  about: a label alone makes a control-plane node
  changes:
  - function: pkg/observe.conversion.checkLabels
    begin: return
  breaks: EtcdWorkerHasControlPlaneLabel
- scenario: bystanders
  rule: R12.9
  about: guards use the default service account
  changes:
  - function: pkg/operator/guard.controller.createPending
    begin: wanted = wanted.DeepCopy(); wanted.Spec.ServiceAccountName = "default"
  breaks: uses the default service account
- scenario: bystanders
  rule: R12.4
  about: the startup probe is answered at once, so a removed member fails its readiness probe until its host is gone
  changes:
  - function: pkg/host/start.probes.report
    begin: if status.Code == facts.HostWaitsToBeAdded { p.release() }
  breaks: no other event in the two namespaces repeats
- scenario: extra-machines
  rule: R7.2
  about: every Machine counts, also those that will never have a vote
  changes:
  - function: pkg/decide/guard.draft.minAvailable
    begin: return p.currentMachines() - 1 + len(p.guardsWithoutVote())
  breaks: "the drain was not done within"
- scenario: machine-deleted-at-the-moment-of-promotion
  rule: R6.5
  about: the member of a deleting Machine stays, whether it came to vote or not
  changes:
  - function: pkg/decide/membership.draft.considerRemovals
    begin: return
  breaks: is gone [L1]
- scenario: arbiter
  rule: R11
  about: the Machine of an arbiter is not one of the control plane
  changes:
  - function: pkg/observe.IsControlPlaneMachine
    begin: return labels[roleLabel] == "master"
  breaks: "all(machines, .hooked)"
- scenario: new-member-paused-right-after-promotion
  rule: R6.2
  about: a voter is removed while one that remains does not answer
  changes:
  - function: pkg/decide/gate.question.checkOtherVoters
    begin: return reason.Finding{}
  - function: pkg/decide/gate.question.checkPeerLinks
    begin: return reason.Finding{}
  breaks: "did not hold all the time"
- scenario: slow-member
  rule: R10.3
  about: a member that hangs is waited for five times as long
  changes:
  - function: pkg/etcdclient.Client.probe
    # A longer timeout would not do: the connection gives up by itself.
    begin: defer linger()()
    beside: |
      import "time"

      func linger() func() {
        began := time.Now()
        return func() {
          if time.Since(began) >= ProbeTimeout {
            time.Sleep(4 * ProbeTimeout)
          }
        }
      }
  breaks: expect condition EtcdMembersAvailable
- scenario: dual-stack
  rule: R11
  about: a member's address is one of IPv4, whatever the service network is
  changes: *ipv4
  breaks: every address of a member is one of IPv6, without brackets
- scenario: user-provisioned
  rule: R2.1
  about: Machines that have never become anything make the Machine API functional
  changes:
  - function: pkg/observe.conversion.convertMachineAPI
    begin: |
      c.s.MachineAPI = facts.True
      return
  breaks: no Machine is touched
- scenario: health-check-deletes-machine
  rule: R6.1
  about: a Node that is gone does not show that its host is
  changes:
  - function: pkg/decide/membership.draft.checkDeadLongEnough
    begin: return checkDuration(m, m.UnhealthyFor, deadVoterTimeout, reason.WaitingToConfirmMemberIsDead)
  breaks: is gone [L1]
- scenario: two-operators
  rule: R10.4
  about: every operator takes the lease for its own
  changes:
  - function: cmd/cluster-etcd-operator/operator.newIdentity
    begin: return "everybody", nil
  breaks: one operator acts at a time [R10.4 I6]
- scenario: stale-guard-after-removal
  rule: R7.2
  about: the guard of a member that is gone stays, and counts as one that protects a vote
  changes: [*guard-is-vote, *guard-stays]
  breaks: one drain at a time
- scenario: cut-off-from-peers-no-drain
  rule: R7.2
  about: a voter's guard counts for a vote, whether the voter answers or not
  changes: [*guard-is-vote]
  breaks: wait until budget.minAvailable == 3
- scenario: asleep-too-long
  rule: R14.8
  about: the operator does not go on from what hosts did when they woke up
  changes:
  - function: pkg/operator/certs.reconciler.wake
    begin: return true
  breaks: wait until revision == 2
- scenario: rotate-every-minute
  rule: R14.3
  about: a new signer is made before everybody trusts the last one, so that signers pile up
  changes:
  - function: pkg/decide/certificates.draft.judgeSigner
    begin: |
      p.Make = p.Newest.Stored.Fails()
      return
  breaks: grep -c BEGIN
- scenario: disabled-and-forgotten
  rule: R12.7
  about: the operator ignores why a host has no etcd
  changes:
  - function: pkg/decide/membership.Cause
    begin: return reason.Finding{}
  breaks: expect condition
- scenario: lost-data
  rule: R17.4
  about: a member that has lost its data stays
  changes:
  - function: pkg/decide/facts.HostedMember.HasLostData
    begin: return false
  breaks: expect condition
- scenario: torn-log
  rule: R17.4
  about: a member whose data are damaged is removed as early as one that has none
  changes:
  - function: pkg/decide/membership.checkRepairDue
    begin: return checkDuration(m, m.UnhealthyFor, lostDataTimeout, reason.WaitingToMendMember)
  breaks: "did not hold all the time: len(members) == 3"
- scenario: install
  rule: R15.2
  about: a learner counts as a voter when it is asked whether the first member may go
  changes:
  - function: pkg/decide/facts.View.VotersOnNodes
    begin: |
      if len(v.SortedMembers) > enoughVoters {
        return enoughVoters, enoughVoters
      }
  breaks: the first member stays until enough voters on nodes are healthy [R15.2]
- scenario: install-delayed
  rule: R15.2
  about: three voters on nodes are waited for, although the bootstrap host is to become the third
  changes:
  - function: pkg/decide/facts.View.VotersOnNodes
    begin: v.BootstrapHostJoins = false
  breaks: wait until not hostsMember("etcd-bootstrap")
- scenario: rolling-reboot
  rule: R9.2
  about: drains that wait make the ClusterOperator Progressing
  changes:
  - function: pkg/operator.withoutRoutineWork.GetOperatorState
    begin: return c.OperatorClient.GetOperatorState()
  breaks: the ClusterOperator is at rest
- scenario: whole-life
  rule: R15.7
  about: voters are taken for a patch release that the next minor version must not follow
  changes:
  - function: pkg/decide/rollout.VotersRun
    begin: 'return Running{Oldest: "3.6.0"}'
  breaks: wait until any(revisions, .current == 2)
- scenario: restore
  rule: R17.3
  about: revisions go on from the last one that the restored API server knows
  changes:
  - function: pkg/operator/revisions.revision.skipNumbers
    begin: return false, nil
  breaks: wait until revision > 100
- scenario: restore-across-a-rotation
  rule: R14.9
  about: the operator ignores the CAs that the restore has recorded
  changes:
  - function: pkg/operator/certs.reconciler.readRestored
    begin: return nil
  breaks: wait until healthyVoters == 3 and revision > 100
- scenario: restore-across-two-rotations
  rule: R14.9
  about: hosts never get the restored certificates
  changes:
  - function: pkg/decide/certificates.draft.firstBehindRestore
    begin: return "every API server"
  breaks: wait until healthyVoters == 3 and revision > 100
- scenario: all-secrets-deleted
  rule: R14.5
  about: installs wait for certificates that wait for an install
  changes:
  - function: pkg/operator/installer.missingLeaves
    begin: return nil
  breaks: wait until revision >= 2
- scenario: restore-after-replacement
  rule: R17.3
  about: nobody joins a cluster of one
  changes:
  - function: pkg/decide/membership.draft.considerAdds
    begin: |
      if len(p.SortedMembers) == 1 {
        return
      }
  breaks: wait until healthyVoters == 3 and member("master-3").voter
- scenario: restore-across-an-upgrade
  rule: R17.3
  about: nobody joins a cluster of one
  changes:
  - function: pkg/decide/membership.draft.considerAdds
    begin: |
      if len(p.SortedMembers) == 1 {
        return
      }
  breaks: wait until healthyVoters == 3 and revision > 100
- scenario: restore-on-the-last-host
  rule: R17.3
  about: no revision is made for a restored cluster
  changes:
  - function: pkg/operator/targetconfig.controller.restoredCluster
    begin: return "", nil
  breaks: wait until healthyVoters == 3 and revision > 100
- scenario: power-cut-and-lost-hosts
  rule: R17.3
  about: no revision is made for a restored cluster
  changes:
  - function: pkg/operator/targetconfig.controller.restoredCluster
    begin: return "", nil
  breaks: wait until healthyVoters == 3 and revision > 100
- scenario: restore-progress
  rule: R17.9
  about: the usual advice is given while a restored cluster grows back
  changes:
  - function: pkg/observe.Etcd.GrowsBack
    begin: return false
  breaks: EtcdRestoreProgressing=True
- scenario: install-single-node
  rule: R8.2
  about: the only voter is never restarted, since no other one is left
  changes:
  - function: pkg/decide/gate.question.isRestartSafe
    begin: if q.Single() { return false, q.checkServingRestart() }
  breaks: wait until member("master-0").voter
- scenario: upgrade
  rule: R15.7
  about: whatever voters hold, they are taken for equal
  changes:
  - function: pkg/decide/rollout.Compare
    begin: return ""
  breaks: expect condition ComparisonControllerDegraded
- scenario: take-over
  rule: R14.1
  about: a certificate of the former operator is none that this one would accept
  changes:
  - function: pkg/operator/certs.leaf.check
    begin: |
      if len(secret.ManagedFields) == 0 || secret.ManagedFields[0].Manager != Name {
        return nil, errOtherHosts
      }
  breaks: comm -23 before
- scenario: defragmented-by-hand
  rule: R18.2
  about: a member that says that it defragments is taken for one that is down
  changes:
  - function: pkg/observe.conversion.convertDefragmenting
    begin: return
  breaks: DefragControllerProgressing
- scenario: slow-leader
  rule: R18.5
  about: the operator forgets from which disks it has moved leadership
  changes:
  - function: pkg/operator/leader.readMoves
    begin: return nil, facts.True
  breaks: leadership does not move back
- scenario: degraded-after-ten-minutes
  rule: R9.2
  about: the ClusterOperator leaves out what a controller reports
  changes:
  - function: pkg/operator.withoutRoutineWork.GetOperatorState
    begin: |
      if spec, status, version, err := c.OperatorClient.GetOperatorState(); err == nil {
        status = status.DeepCopy()
        status.Conditions = slices.DeleteFunc(status.Conditions, func(c operatorv1.OperatorCondition) bool { return c.Type == "OtherDegraded" })
        return spec, status, version, nil
      }
  breaks: message contains "broken"
- scenario: gathers-of-faults
  rule: R9.1
  about: the diagnosis ignores etcd's logs
  changes:
  - function: pkg/explain.Inspection.diagnose
    begin: e.Logs = nil
  breaks: want "AtRisk FrequentElections"
- scenario: stalled-at-each-link
  rule: R9.1
  about: the diagnosis ignores events
  changes:
  - function: pkg/explain.Inspection.diagnose
    begin: e.Remarks = nil
  breaks: has no instance
- scenario: gathers-of-normal-work
  rule: R9.1
  about: the diagnosis of files takes a healthy member to be down
  changes:
  - function: pkg/explain.Inspect
    begin: |
      if g.Began.IsZero() && len(g.Etcd.Probes) > 0 {
        g.Etcd.Probes[0].Served, g.Etcd.Probes[0].Error = facts.False, "context deadline exceeded"
      }
  breaks: want "Healthy"
- scenario: restore-from-the-bucket
  rule: R16.7
  about: the settings for off-site copies never reach a host
  changes:
  - function: pkg/operator/installer.controller.addOffsite
    begin: return
  breaks: EtcdOffsiteBackupsCurrent
- scenario: rebuild-from-the-bucket
  rule: R16.7
  about: the settings for off-site copies never reach a host
  changes:
  - function: pkg/operator/installer.controller.addOffsite
    begin: return
  breaks: EtcdOffsiteBackupsCurrent
- scenario: rebuild-twice
  rule: R17.2
  about: the clock sets no floor for the revision
  changes:
  - function: pkg/decide/restore.FirstRevision
    begin: return h.Highest + Margin
  breaks: sleep 7652
- scenario: new-addresses
  rule: R5.5
  about: no peer URL is ever updated
  changes:
  - function: pkg/decide/membership.draft.considerAddresses
    begin: return
  breaks: in endpoints
- scenario: learner-moves
  rule: R5.5
  about: a learner with a new address is left as it is
  changes:
  - function: pkg/decide/membership.draft.isMovedLearner
    begin: return false
  breaks: address in node("master-3").addresses
- scenario: false-voter
  rule: R17.13
  about: the member list is believed
  changes:
  - function: pkg/observe.conversion.isFalseVoter
    begin: return false
  breaks: writes go on
- scenario: new-address-without-machines
  rule: R5.5
  about: no peer URL is ever updated
  changes:
  - function: pkg/decide/membership.draft.considerAddresses
    begin: return
  breaks: in endpoints
- scenario: new-address-of-the-only-host
  rule: R5.5
  about: no peer URL is ever updated
  changes:
  - function: pkg/decide/membership.draft.considerAddresses
    begin: return
  breaks: in endpoints
- scenario: one-to-three
  rule: R5.7
  about: a single node gives the second vote although no third member can follow
  changes:
  - function: pkg/decide/facts.View.AvoidsTwoVoters
    begin: return false
  breaks: "did not hold all the time"
- scenario: three-to-five-and-back
  rule: R6.3
  about: a healthy voter is removed before the desired number is lowered
  changes: *one-fewer
  breaks: no healthy voter is removed that desired needs [I1 R6.3]
- scenario: replace-by-command
  rule: R4.4
  about: the hook of a deleting Machine is removed while it hosts a member
  changes: *hosts-nobody
  breaks: a deleting Machine keeps the hook while it hosts a member [I8 R4.4]
- scenario: replace-like-with-like
  rule: R6.1
  about: a dead member waits for its replacement, which cannot join beside it
  changes: *dead-waits
  breaks: not hostsMember("master-0")
- scenario: hold-during-rollout
  rule: R20.2
  about: every install overrides a hold
  changes:
  - function: pkg/decide/gate.overridesHold
    begin: return true
  breaks: count(revisions, .current == 2) == 1
- scenario: replace-under-hold
  rule: R20.3
  about: a node without a voter waits for a hold too
  changes:
  - function: pkg/decide/gate.overridesHold
    begin: return false
  breaks: wait until not machine
- scenario: operator-loses-its-node
  rule: R4.4
  about: the hook of a deleting Machine is removed while it hosts a member
  changes: *hosts-nobody
  breaks: a deleting Machine keeps the hook while it hosts a member [I8 R4.4]
- scenario: test-extension
  rule: R7.2
  about: the budget allows the eviction of every guard
  changes:
  - function: pkg/decide/guard.draft.minAvailable
    begin: return 0
  breaks: the budget never allows an eviction that quorum cannot bear [I10 R7.2]
- scenario: release-to-release
  rule: R8.2
  about: no voter counts as left, so none restarts for the upgrade
  changes:
  - function: pkg/decide/gate.question.staysUp
    begin: return false
  breaks: hosts-have bin/etcd-member
- scenario: api-servers-follow
  rule: R14.3
  about: certificates are issued from a new signer before the API servers trust it
  changes:
  - function: pkg/decide/certificates.draft.trustsNewest
    begin: return true
  breaks: wait until len(revisions) == 3 and all(revisions, .current == 2
- scenario: api-servers-recover
  rule: R17.3
  about: revisions go on from the last one that the restored API servers know
  changes:
  - function: pkg/operator/revisions.revision.skipNumbers
    begin: return false, nil
  breaks: wait until healthyVoters == 3 and revision > 100
- scenario: restore-across-a-key-rotation
  rule: R17.12
  about: a restore rolls the encryption keys back
  changes:
  - function: pkg/host/restore.restoring.keepKeys
    begin: return nil
  breaks: run bash keys.sh rolled-out
- scenario: manual-routine
  rule: R20.2
  about: every install overrides a hold
  changes:
  - function: pkg/decide/gate.overridesHold
    begin: return true
  breaks: "did not hold all the time: all(revisions, .current == 1 and .target == 0)"
- scenario: manual-recovery
  rule: R17.9
  about: no progress is reported while a restored cluster grows back
  changes:
  - function: pkg/operator/restored.conditions
    begin: progress = nil
  breaks: EtcdRestoreProgressing
- scenario: broken-link
  rule: R21.1
  about: voters count for a quorum whether or not they reach each other
  changes:
  - function: pkg/decide/gate.question.checkPeerLinks
    begin: return reason.Finding{}
  breaks: wait until budget.disruptionsAllowed == 0
- scenario: new-host-reaches-only-the-leader
  rule: R5.2
  about: a learner is promoted whomever it reaches
  changes:
  - function: pkg/decide/facts.Snapshot.Linked
    begin: return True
  breaks: 'did not hold all the time: member("master-3").learner'
- scenario: new-address-waits
  rule: R5.5
  about: a voter is restarted for a new address at once
  changes:
  - function: pkg/decide/gate.question.mayRestart
    begin: if q.purpose == NewAddress { return true, q.aboutNode(reason.OthersKeepQuorum) }
  breaks: the voter was not restarted
- scenario: short-fault-under-hold
  rule: R20.3
  about: a hold yields as soon as a voter is unhealthy
  changes:
  - function: pkg/decide/gate.overridesHold
    begin: if _, m := v.VoterOn(name); m != nil && m.Health == facts.Unhealthy { return true }
  breaks: no node may install
- scenario: operator-dies-with-a-deleted-node
  rule: R7.1
  about: a guard does not belong to its Node
  changes:
  - function: pkg/operator/guard.controller.create
    begin: 'now = &pass.Pass{Decisions: now.Decisions}'
  breaks: wait until budget.disruptionsAllowed == 0
- scenario: upgrade-beside-a-broken-link
  rule: R21.2
  about: a peer that etcd counts as active is linked
  changes:
  - function: pkg/host/serve.proberSucceeds
    begin: return facts.True
  breaks: EtcdPeerLinksDegraded
- scenario: operator-moves-off-a-dead-host
  rule: R10.8
  about: a new operator waits for the lease of a pod that was evicted
  changes:
  - function: pkg/operator/lease.lock.hasEnded
    begin: return false, nil
  breaks: wait until operator("Available").message contains
- scenario: operator-keeps-or-loses-the-lease
  rule: R10.9
  about: the Deployment keeps the stock strategy
  changes:
  - function: pkg/operator.adapt
    begin: return false
  breaks: RollingUpdate
- scenario: restore-to-a-second
  rule: R16.8
  about: a restore to a second takes the end of the journal
  changes:
  - function: pkg/host/restore.Config.open
    begin: c.At.Latest = true
  breaks: run bash second.sh judge
- scenario: manual-journal
  rule: R16.8
  about: no host records a journal
  changes:
  - function: pkg/host/backup.KeepJournal
    begin: return
  breaks: oc etcd backups
- scenario: manual-take-over
  rule: R9.6
  about: the preflight check refuses a healthy cluster
  changes:
  - function: cmd/cli/preflight.printVerdict
    begin: p.Against = append(p.Against, "planted")
  breaks: cluster-etcd-operator preflight
- scenario: manual-upgrade
  rule: R15.5
  about: the version does not wait for etcd-member
  changes:
  - function: pkg/operator/installer.LackBuild
    begin: return nil
  breaks: expect condition RevisionControllerProgressing
- scenario: manual-inspect
  rule: R9.5
  about: the ClusterOperator refers to a ControlPlaneMachineSet that does not exist
  changes:
  - function: pkg/operator.relatedMachines
    begin: |
      return true, []configv1.ObjectReference{{Group: "machine.openshift.io", Resource: "controlplanemachinesets", Namespace: "openshift-machine-api", Name: "cluster"}}
  breaks: oc adm inspect
- scenario: origin-no-rollout-without-quorum
  rule: R13.4
  about: a manifest is put back at once
  changes:
  - function: pkg/operator/installer.MissingPods.AddFacts
    begin: return
  breaks: "did not hold all the time: revision == 1"
- scenario: origin-quorum-restore
  rule: R8.2
  about: a voter's node takes a revision at any time, like one that hosts none
  changes: *all-at-once
  breaks: a restart for a new revision leaves a quorum [I11 R8.2]
- scenario: origin-restore-one-member
  rule: R17.6
  about: the restore of one member is taken for that of the cluster
  changes:
  - function: pkg/host/restore.restoring.rejoins
    begin: return false
  breaks: cluster-restore.sh
- scenario: origin-restore-two-wiped-hosts
  rule: R17.3
  about: revisions go on from the last one that the restored API server knows
  changes:
  - function: pkg/operator/revisions.revision.skipNumbers
    begin: return false, nil
  breaks: wait until revision > 100
- scenario: remedies
  rule: R9.6
  about: the diagnosis overlooks two Nodes with one address
  changes:
  - function: pkg/diagnosis.duplicateAddresses
    begin: return nil
  breaks: lab-gather follow DuplicateNodeAddress
- scenario: half-broken-links
  rule: R21.6
  about: one good probe opens a link
  changes:
  - function: pkg/internal/host/carry.JudgeLink
    begin: weakness = ""
  breaks: wait until let c = condition("EtcdPeerLinksDegraded")
- scenario: half-broken-disks
  rule: R21.6
  about: no member is ever weak
  changes:
  - function: pkg/decide/facts.Member.Weak
    begin: return ""
  breaks: wait until let c = condition("EtcdMembersDegraded")
- scenario: budget-without-operator
  rule: R7.1
  about: the probe of a guard does not ask whether the member serves
  changes:
  - function: pkg/host/serve.Config.weakness
    begin: return ""
  breaks: wait until budget.disruptionsAllowed == 0
- scenario: poor-cluster
  rule: R21.6
  about: each link is taken for lossy
  changes:
  - function: pkg/internal/host/carry.JudgeLink
    begin: weakness = facts.WeakLoss
  breaks: no fault is reported
- scenario: poor-disks
  rule: R21.6
  about: each disk is taken for ten times as slow as it is
  changes:
  - function: pkg/internal/host/carry.Syncs.MeanSince
    begin: s.Seconds, before.Seconds = 10*s.Seconds, 10*before.Seconds
  breaks: did not hold all the time
- scenario: half-broken-host
  rule: R7.4
  about: the budget holds the guard of the half-broken host too
  changes:
  - function: pkg/decide/guard.draft.letDrainPass
    begin: return kept(reason.GuardInPlace)
  breaks: the drain was not done
- scenario: sick-node-and-deleted-ca
  rule: R14.3
  about: during a rotation, the CA in use issues nothing
  changes:
  - function: pkg/decide/certificates.draft.trustedByAll
    begin: if p.InUse.Stored.Holds() && p.InUse.CA != p.Newest.CA { return Signer{} }
  breaks: wait until not machine(
- scenario: walks
  rule: R10.2
  about: there is no second decision before a write
  changes:
  - function: pkg/operator/pass.Operator.Confirm
    begin: return p, nil
  breaks: ' s: Machine master-3 is deleting'
- scenario: walks
  rule: R10.8
  about: a deposed operator goes on writing
  changes:
  - function: pkg/operator.fence.check
    begin: return nil
  breaks: a deposed operator stops writing
- scenario: walks
  rule: R5.2
  about: a learner is promoted before its Machine has the hook
  changes:
  - function: pkg/decide/membership.checkMachineHooked
    begin: |
      if machine != nil {
        machine = new(*machine)
        machine.Hook = facts.HookPresent
      }
  breaks: ' s: Machine master-3 has no hook'
- scenario: walks
  rule: R5.2
  about: a learner is promoted before it has a guard
  changes:
  - function: pkg/decide/membership.draft.checkLearnerNode
    begin: |
      if m.NodePresent() && !p.Guarded(m.NodeName) {
        return checkNodeSchedulable(m.Node)
      }
  breaks: nobody is promoted without a guard
- scenario: walks
  rule: R10.6
  about: calls are not recorded
  changes:
  - function: pkg/operator/pass.Calls.editCallRecord
    begin: return nil
  breaks: nobody is promoted without a guard
