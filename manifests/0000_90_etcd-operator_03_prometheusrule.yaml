# Alerts about etcd. docs/alerts.md says what to do about each. Alerts that would fire while members come and go on purpose wait
# for openshift_etcd:planned_work:last15m.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: etcd-prometheus-rules
  namespace: openshift-etcd-operator
  annotations:
    include.release.openshift.io/self-managed-high-availability: "true"
    include.release.openshift.io/single-node-developer: "true"
spec:
  groups:
  - name: etcd-members
    rules:
    # The operator itself moves to another node during a reboot, hence the memory. Work that has lasted for four hours is stuck or
    # forgotten, and excuses nothing.
    - record: openshift_etcd:planned_work:last15m
      expr: >-
        max(max_over_time(openshift_etcd_operator_planned_work[15m]) unless on (kind)
        (min by (kind) (min_over_time(openshift_etcd_operator_planned_work[4h])) == 1
        and on (kind) max_over_time(openshift_etcd_operator_planned_work[1h] offset 4h)))
    # Without any target nothing is known of members.
    - alert: etcdInsufficientMembers
      expr: (max(etcd_server_has_leader{job="etcd"}) or 0 * max(up{job="etcd"})) == 0
      for: 3m
      labels: {severity: critical, namespace: openshift-etcd}
      annotations:
        summary: etcd has no quorum, so the cluster accepts no changes.
        description: >-
          Bring back the members that do not answer. They are on
          {{ with query "max by (node) (up{job='etcd'}) == 0" | sortByLabel "node" }}{{ range $i, $s := . }}{{ if $i }}, {{ end }}node {{ $s.Labels.node }}{{ end }}{{ end }}.
          Do not delete their Machines, and do not restart the members that still run.
          Unlike in the linked runbook, restore no backup while a host has intact data: if hosts are gone for good, run quorum-restore.sh.
        runbook: docs/alerts.md#etcdinsufficientmembers
        runbook_url: https://github.com/openshift/runbooks/blob/master/alerts/cluster-etcd-operator/etcdInsufficientMembers.md
    - alert: etcdNoLeader
      expr: min by (node) (etcd_server_has_leader{job="etcd"}) == 0
      for: 1m
      labels: {severity: critical, namespace: openshift-etcd}
      annotations:
        summary: The etcd member on node {{ $labels.node }} has no leader.
        description: >-
          Check whether node {{ $labels.node }} can reach port 2380 of the other control-plane nodes. If no member has a leader, bring back
          those that are down.
          Unlike in the linked runbook, restore no backup while a host has intact data: if hosts are gone for good, run quorum-restore.sh.
        runbook: docs/alerts.md#etcdnoleader
        runbook_url: https://github.com/openshift/runbooks/blob/master/alerts/cluster-etcd-operator/etcdNoLeader.md
    # A voter whose pod or Node is gone is no target any more. Only the operator still knows of it. The node of a member that was
    # replaced stays a target until it is gone, and nobody misses it while enough voters are healthy.
    - record: openshift_etcd:member_up
      expr: >-
        max by (node) (up{job="etcd"})
        unless on (node) (up{job="etcd"} unless on (node) label_replace(openshift_etcd_operator_member, "node", "$1", "member", "(.*)")
        and on () sum(openshift_etcd_operator_members{role=~"leader|voter",health="healthy"}) >= max(openshift_etcd_operator_desired_voters))
        or 0 * max by (node) (label_replace(openshift_etcd_operator_member{role="voter",health="unhealthy"}, "node", "$1", "member", "(.*)"))
    # However much is planned, no member is away for more than an hour.
    - alert: etcdMembersDown
      expr: >-
        (openshift_etcd:member_up == 0 unless on () (openshift_etcd:planned_work:last15m == 1))
        or (openshift_etcd:member_up == 0 and max_over_time(openshift_etcd:member_up[1h]) == 0 and openshift_etcd:member_up offset 1h)
      for: 20m
      labels: {severity: critical, namespace: openshift-etcd}
      annotations:
        summary: The etcd member on node {{ $labels.node }} does not answer.
        description: >-
          Check whether node {{ $labels.node }} is Ready, and read the log of pod etcd-{{ $labels.node }} in openshift-etcd. Run oc etcd explain to
          see whether it is safe to replace the host. Until then, etcd may not survive the loss of another member.
        runbook: docs/alerts.md#etcdmembersdown
        runbook_url: https://github.com/openshift/runbooks/blob/master/alerts/cluster-etcd-operator/etcdMembersDown.md
    # The operator reports only a link that has failed for a while between two members that run, so this waits for nothing, and
    # planned work excuses nothing. The error is no label, since each change of it would be a new alert.
    - alert: etcdPeerLinkBroken
      expr: max by (node, peer) (label_replace(openshift_etcd_operator_peer_link_broken, "node", "$1", "member", "(.*)")) == 1
      labels: {severity: warning, namespace: openshift-etcd}
      annotations:
        summary: >-
          etcd on node {{ $labels.node }} cannot reliably reach port 2380 of node {{ $labels.peer }}:
          {{ with query (printf "openshift_etcd_operator_peer_link_broken{member=%q,peer=%q}" $labels.node $labels.peer) }}{{ (first .).Labels.error }}{{ end }}.
        description: >-
          Run `oc etcd explain` for the remedy. TCP port 2380 must work between the two nodes, in both directions.
          Until then, do not restart another control-plane node: etcd may
          need it for quorum. Run oc etcd explain to see which.
        runbook: docs/alerts.md#etcdpeerlinkbroken
    - alert: etcdHighNumberOfLeaderChanges
      expr: >-
        max(increase(etcd_server_leader_changes_seen_total{job="etcd"}[15m])) >= 4
        unless on () (openshift_etcd:planned_work:last15m == 1)
      for: 5m
      labels: {severity: warning, namespace: openshift-etcd}
      annotations:
        summary: etcd has changed its leader {{ $value | printf "%.0f" }} times in 15 minutes.
        description: >-
          Check the disk of node
          {{ with query "topk(1, histogram_quantile(0.99, sum by (node, le) (rate(etcd_disk_wal_fsync_duration_seconds_bucket{job='etcd'}[15m]))))" }}{{ (first .).Labels.node }}{{ end }},
          which is the slowest, and the network between the control-plane nodes. Each change delays all writes for a second or more.
        runbook: docs/alerts.md#etcdhighnumberofleaderchanges
    - alert: etcdMemberListsDiffer
      expr: >-
        count by (Remote) (etcd_network_known_peers{job="etcd"} == 1)
        < on () group_left () count(count by (Local) (etcd_network_known_peers{job="etcd"}))
      for: 10m
      labels: {severity: critical, namespace: openshift-etcd}
      annotations:
        summary: Some members of etcd list member {{ $labels.Remote }}, and others do not.
        description: >-
          Do not restart, add or remove a member by hand. Compare the list of
          {{ range $i, $s := query (printf "max by (node) (up{job='etcd'}) == 1 unless on (node) etcd_network_known_peers{job='etcd',Remote='%s'} == 1" $labels.Remote) | sortByLabel "node" }}{{ if $i }}, {{ end }}node {{ $s.Labels.node }}{{ end }},
          which does not have it, with those of the others.
          Then replace the machines whose list is wrong, one at a time, and skip the manual steps of the linked guide.
        runbook: docs/alerts.md#etcdmemberlistsdiffer
        runbook_url: https://etcd.io/docs/v3.6/op-guide/data_corruption/
    - alert: etcdDataDiffer
      expr: >-
        max by (deviation) (openshift_etcd_operator_voters_differ
        or label_replace(openshift_etcd_operator_member_alarm{alarm="CORRUPT"}, "deviation", "the data of $1", "member", "(.*)")) == 1
      labels: {severity: critical, namespace: openshift-etcd}
      annotations:
        summary: 'The members of etcd differ: {{ $labels.deviation }}.'
        description: >-
          Copy a backup from each node to a safe place. If all other members are healthy and agree, remove the one that differs with etcdctl
          member remove. If etcdctl alarm list shows CORRUPT, disarm that afterwards. The member rejoins with the data of the others.
          Skip the other steps of the linked guide: the operator moves the old data aside and re-adds the member.
        runbook: docs/alerts.md#etcddatadiffer
        runbook_url: https://etcd.io/docs/v3.6/op-guide/data_corruption/
    - alert: etcdHighNumberOfFailedProposals
      expr: >-
        max by (node) (increase(etcd_server_proposals_failed_total{job="etcd"}[15m])) > 5
        unless on () (openshift_etcd:planned_work:last15m == 1)
      for: 15m
      labels: {severity: warning, namespace: openshift-etcd}
      annotations:
        summary: etcd on node {{ $labels.node }} failed to make {{ $value | printf "%.0f" }} changes in 15 minutes.
        description: >-
          Check for other alerts about etcd's leader or quorum. If there are none, read the log of pod
          etcd-{{ $labels.node }} in openshift-etcd.
        runbook: docs/alerts.md#etcdhighnumberoffailedproposals
  - name: etcd-speed
    rules:
    - alert: etcdHighFsyncDurations
      expr: histogram_quantile(0.99, sum by (node, le) (rate(etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd"}[5m]))) > 0.5
      for: 10m
      labels: {severity: warning, namespace: openshift-etcd}
      annotations: &fsync
        summary: The disk of etcd on node {{ $labels.node }} takes {{ $value | humanizeDuration }} to write.
        description: >-
          Check what else uses the disk of node {{ $labels.node }}, and whether it is damaged. etcd needs a disk that syncs within 10 ms. Above
          one second, members miss heartbeats and hold elections.
          Skip the etcdctl defrag of the linked runbook: the operator defragments one member at a time, when that is safe.
        runbook: docs/alerts.md#etcdhighfsyncdurations
        runbook_url: https://github.com/openshift/runbooks/blob/master/alerts/cluster-etcd-operator/etcdHighFsyncDurations.md
    - alert: etcdHighFsyncDurations
      expr: histogram_quantile(0.99, sum by (node, le) (rate(etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd"}[5m]))) > 1
      for: 10m
      labels: {severity: critical, namespace: openshift-etcd}
      annotations: *fsync
    - alert: etcdHighCommitDurations
      expr: histogram_quantile(0.99, sum by (node, le) (rate(etcd_disk_backend_commit_duration_seconds_bucket{job="etcd"}[5m]))) > 0.25
      for: 10m
      labels: {severity: warning, namespace: openshift-etcd}
      annotations:
        summary: The database of etcd on node {{ $labels.node }} takes {{ $value | humanizeDuration }} to save changes.
        description: Check what else uses the disk of node {{ $labels.node }}, and whether it is damaged.
        runbook: docs/alerts.md#etcdhighcommitdurations
    - alert: etcdMemberCommunicationSlow
      expr: histogram_quantile(0.99, sum by (node, To, le) (rate(etcd_network_peer_round_trip_time_seconds_bucket{job="etcd"}[5m]))) > 0.15
      for: 10m
      labels: {severity: warning, namespace: openshift-etcd}
      annotations:
        summary: >-
          Messages between the etcd members on nodes {{ $labels.node }} and
          {{ with query (printf "etcd_server_id{job='etcd',server_id='%s'}" $labels.To) }}{{ (first .).Labels.node }}{{ end }} take {{ $value | humanizeDuration }}.
        description: Check the network between the two nodes, and whether one of them is short of CPU.
        runbook: docs/alerts.md#etcdmembercommunicationslow
    # A heartbeat is late by as much as the network and a disk take together.
    - record: openshift_etcd:round_trip_and_sync_seconds:last5m
      expr: >-
        max(histogram_quantile(0.99, sum by (node, To, le) (rate(etcd_network_peer_round_trip_time_seconds_bucket{job="etcd"}[5m]))))
        + max(histogram_quantile(0.99, sum by (node, le) (rate(etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd"}[5m]))))
    - alert: etcdHardwareSpeedDoesNotFit
      expr: openshift_etcd:round_trip_and_sync_seconds:last5m > 0.1 and on () openshift_etcd_operator_heartbeat_interval_seconds <= 0.1
      for: 1h
      labels: {severity: info, namespace: openshift-etcd, proposed: Slower}
      annotations:
        summary: Network and disks of etcd take {{ $value | humanizeDuration }}, which is longer than its members wait for a heartbeat.
        description: >-
          If you cannot make them faster, set spec.controlPlaneHardwareSpeed of the etcd resource to Slower. etcd then holds fewer needless
          elections, and takes longer to replace a lost leader.
        runbook: docs/alerts.md#etcdhardwarespeeddoesnotfit
    # Where Slower is the platform's default, one good day proves too little. Three hours count together, or each backup would begin the day anew.
    - alert: etcdHardwareSpeedDoesNotFit
      expr: >-
        max(histogram_quantile(0.99, sum by (node, To, le) (rate(etcd_network_peer_round_trip_time_seconds_bucket{job="etcd"}[3h]))))
        + max(histogram_quantile(0.99, sum by (node, le) (rate(etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd"}[3h])))) < 0.05
        and on () openshift_etcd_operator_heartbeat_interval_seconds{chosen="true"} > 0.1
      for: 1d
      labels: {severity: info, namespace: openshift-etcd, proposed: Standard}
      annotations:
        summary: Network and disks of etcd have been fast for a day, but etcd is set up for slow ones.
        description: Set spec.controlPlaneHardwareSpeed of the etcd resource to Standard. etcd then replaces a lost leader sooner.
        runbook: docs/alerts.md#etcdhardwarespeeddoesnotfit
    # A member answers nobody while it is defragmented, and the rates below remember that for five minutes. One that has
    # lasted for an hour is stuck, and excuses nothing.
    - record: openshift_etcd:defragmentation:last5m
      expr: >-
        max(max_over_time(openshift_etcd_operator_planned_work{kind="defragmentation"}[5m]))
        unless min(min_over_time(openshift_etcd_operator_planned_work{kind="defragmentation"}[1h])) == 1
    # Codes that a client brings about itself are left out.
    - alert: etcdHighNumberOfFailedGRPCRequests
      expr: >-
        sum by (node) (rate(grpc_server_handled_total{job="etcd",grpc_code=~"Unknown|DeadlineExceeded|ResourceExhausted|Internal|Unavailable|DataLoss"}[5m]))
        / sum by (node) (rate(grpc_server_handled_total{job="etcd"}[5m])) > 0.05
        unless on () (openshift_etcd:defragmentation:last5m == 1)
      for: 10m
      labels: {severity: warning, namespace: openshift-etcd}
      annotations:
        summary: etcd on node {{ $labels.node }} fails {{ $value | humanizePercentage }} of the requests that it gets.
        description: >-
          Check for other alerts about etcd's leader, space or latency. If there are none, read the log of pod
          etcd-{{ $labels.node }} in openshift-etcd.
        runbook: docs/alerts.md#etcdhighnumberoffailedgrpcrequests
    - alert: etcdGRPCReadRequestsSlow
      expr: >-
        histogram_quantile(0.99, sum by (node, le) (rate(grpc_server_handling_seconds_bucket{job="etcd",grpc_method="Range"}[5m]))) > 1
        unless on () (openshift_etcd:defragmentation:last5m == 1)
      for: 15m
      labels: {severity: warning, namespace: openshift-etcd}
      annotations:
        summary: etcd on node {{ $labels.node }} takes {{ $value | humanizeDuration }} to read.
        description: >-
          Check whether node {{ $labels.node }} is short of CPU. Then look for clients that list many objects again and again: alerts about
          API servers name them.
        runbook: docs/alerts.md#etcdgrpcreadrequestsslow
    - alert: etcdGRPCWriteRequestsSlow
      expr: >-
        histogram_quantile(0.99, sum by (node, le) (rate(grpc_server_handling_seconds_bucket{job="etcd",grpc_method=~"Put|Txn|DeleteRange"}[5m]))) > 1
        unless on () (openshift_etcd:defragmentation:last5m == 1)
      for: 10m
      labels: {severity: warning, namespace: openshift-etcd}
      annotations:
        summary: etcd on node {{ $labels.node }} takes {{ $value | humanizeDuration }} to write.
        description: Check the disks of all control-plane nodes, and the network between them. A write waits for more than half of the members.
        runbook: docs/alerts.md#etcdgrpcwriterequestsslow
  - name: etcd-space
    rules:
    - alert: etcdDatabaseQuotaLowSpace
      expr: max by (node) (etcd_mvcc_db_total_size_in_bytes{job="etcd"} / etcd_server_quota_backend_bytes{job="etcd"}) > 0.65
      for: 10m
      labels: {severity: info, namespace: openshift-etcd}
      annotations: &quota
        summary: The database of etcd on node {{ $labels.node }} has {{ $value | humanizePercentage }} of its quota.
        description: >-
          Delete unneeded objects. A full database rejects writes.
          Skip the etcdctl defrag of the linked runbook: the operator defragments one member at a time, when that is safe.
        runbook: docs/alerts.md#etcddatabasequotalowspace
        runbook_url: https://github.com/openshift/runbooks/blob/master/alerts/cluster-etcd-operator/etcdDatabaseQuotaLowSpace.md
    - alert: etcdDatabaseQuotaLowSpace
      expr: max by (node) (etcd_mvcc_db_total_size_in_bytes{job="etcd"} / etcd_server_quota_backend_bytes{job="etcd"}) > 0.75
      for: 10m
      labels: {severity: warning, namespace: openshift-etcd}
      annotations: *quota
    - alert: etcdDatabaseQuotaLowSpace
      expr: max by (node) (etcd_mvcc_db_total_size_in_bytes{job="etcd"} / etcd_server_quota_backend_bytes{job="etcd"}) > 0.85
      for: 10m
      labels: {severity: critical, namespace: openshift-etcd}
      annotations: *quota
    # Of members that are a day old: the database of one that has just joined, or was just installed, seems to grow fast.
    - record: openshift_etcd:days_until_full:last1d
      expr: >-
        max((etcd_server_quota_backend_bytes{job="etcd"} - etcd_mvcc_db_total_size_in_use_in_bytes{job="etcd"})
        / (deriv(etcd_mvcc_db_total_size_in_use_in_bytes{job="etcd"}[1d]) > 0 and etcd_mvcc_db_total_size_in_use_in_bytes{job="etcd"} offset 1d)) / 86400
    # Only the largest types have series. One that had none was smaller than the smallest of those.
    - record: openshift_etcd:growth_bytes:last1d
      expr: >-
        max by (resource) (openshift_etcd_stored_bytes{job="etcd"})
        - (max by (resource) (openshift_etcd_stored_bytes{job="etcd"} offset 1d)
        or 0 * max by (resource) (openshift_etcd_stored_bytes{job="etcd"}) + scalar(min(max by (resource) (openshift_etcd_stored_bytes{job="etcd"} offset 1d))))
    - alert: etcdDatabaseFillsUp
      expr: openshift_etcd:days_until_full:last1d < 7
      for: 1h
      labels: {severity: warning, namespace: openshift-etcd}
      annotations:
        summary: The database of etcd will be full in {{ $value | printf "%.1f" }} days at the current growth rate.
        description: &growth >-
          Delete unneeded objects, or stop what creates them. In the last day the database has grown by
          {{ range $i, $s := query "sort_desc(topk(3, openshift_etcd:growth_bytes:last1d > 0))" }}{{ if $i }}, {{ end }}{{ $s.Value | humanize1024 }}B of {{ $s.Labels.resource }}{{ else }}an unknown amount{{ end }}.
          A full database rejects writes.
        runbook: docs/alerts.md#etcddatabasefillsup
    # All members have the same data. One that has just joined seems to grow fast, and one that has left not at all.
    - alert: etcdExcessiveDatabaseGrowth
      expr: >-
        min(predict_linear(etcd_mvcc_db_total_size_in_use_in_bytes{job="etcd"}[4h], 4 * 3600)
        and etcd_mvcc_db_total_size_in_use_in_bytes{job="etcd"})
        > max(etcd_server_quota_backend_bytes{job="etcd"})
      for: 10m
      labels: {severity: warning, namespace: openshift-etcd}
      annotations:
        summary: The database of etcd will be full within four hours at the current growth rate.
        description: *growth
        runbook: docs/alerts.md#etcdexcessivedatabasegrowth
    # A defragmentation is no excuse: one that fails is tried again each hour, and the two hours would never be over.
    # Its memory is longer than that of the recorded rule, which another group may bring up to date later.
    - alert: etcdDatabaseHighFragmentationRatio
      expr: >-
        max by (node) (1 - etcd_mvcc_db_total_size_in_use_in_bytes{job="etcd"} / etcd_mvcc_db_total_size_in_bytes{job="etcd"}
        and etcd_mvcc_db_total_size_in_bytes{job="etcd"} > 100 * 1024 * 1024) > 0.5
        unless on () (openshift_etcd:planned_work:last15m == 1
        unless on () max_over_time(openshift_etcd_operator_planned_work{kind="defragmentation"}[30m]) == 1)
        unless on (node) max_over_time(openshift_etcd_operator_hold_in_force[15m]) == 1
        unless on () max_over_time(openshift_etcd_operator_hold_in_force{node=""}[15m]) == 1
      for: 2h
      labels: {severity: warning, namespace: openshift-etcd}
      annotations:
        summary: The database of etcd on node {{ $labels.node }} is {{ $value | humanizePercentage }} free space.
        description: The operator defragments one member at a time. The DefragControllerProgressing condition of the etcd resource says what it is waiting for.
        runbook: docs/alerts.md#etcddatabasehighfragmentationratio
  # For telemetry: few series, and each has a day in it.
  - name: etcd-replacements
    rules:
    # The count goes on from one pod of the operator to the next, and a restore of etcd sets it back.
    - record: openshift_etcd:replacements:last1d
      expr: max(openshift_etcd_operator_replacements_total) - min(min_over_time(openshift_etcd_operator_replacements_total[1d]))
    - record: openshift_etcd:replacement_phase_seconds:last
      expr: max by (phase) (openshift_etcd_operator_last_replacement_phase_duration_seconds)
    - record: openshift_etcd:membership_wait_seconds:last1d
      expr: sum by (reason) (count_over_time(openshift_etcd_operator_action{action="Wait",reason!="MembershipAsExpected"}[1d:30s])) * 30
  - name: etcd-care
    rules:
    # A host that was off for long has had no time to make one.
    - alert: etcdBackupsLate
      expr: >-
        time() - max by (node) (openshift_etcd_last_backup_timestamp_seconds{job="etcd"}) > 3 * 3600
        and on (node) time() - process_start_time_seconds{job="etcd"} > 3 * 3600
      for: 5m
      labels: {severity: warning, namespace: openshift-etcd}
      annotations:
        summary: Node {{ $labels.node }} has made no successful backup of etcd for three hours.
        description: 'Ask the node for the cause: curl -k https://{{ $labels.node }}:9980/backup.'
        runbook: docs/alerts.md#etcdbackupslate
    - alert: etcdTrialRestoreLate
      expr: >-
        time() - max by (node) (openshift_etcd_last_trial_restore_timestamp_seconds{job="etcd"}) > 3 * 86400
        and on (node) time() - process_start_time_seconds{job="etcd"} > 3 * 86400
      for: 5m
      labels: {severity: warning, namespace: openshift-etcd}
      annotations:
        summary: Node {{ $labels.node }} has had no successful test restore of an etcd backup for three days.
        description: 'Ask the node for the cause: curl -k https://{{ $labels.node }}:9980/backup.'
        runbook: docs/alerts.md#etcdtrialrestorelate
    # A host retries every ten minutes, and the reason may change. Without local backups there is nothing to copy, and etcdBackupsLate fires.
    - alert: etcdOffsiteBackupsFailing
      expr: >-
        max by (node, reason) (openshift_etcd_offsite_backup_failed{job="etcd"})
        and on (node) openshift_etcd_offsite_backup_failed{job="etcd"} offset 30m
      for: 5m
      labels: {severity: warning, namespace: openshift-etcd}
      annotations:
        summary: 'Node {{ $labels.node }} cannot copy its etcd backups off site: {{ $labels.reason }}.'
        description: The EtcdOffsiteBackupsCurrent condition of etcd/cluster has the error and the remedy. Local backups are not affected.
        runbook: docs/alerts.md#etcdoffsitebackupsfailing
    # A rollout, a reboot or a defragmentation stops one host's journal for some minutes.
    - alert: etcdJournalFailing
      expr: max by (node, reason) (openshift_etcd_journal_failed{job="etcd"})
      for: 15m
      labels: {severity: warning, namespace: openshift-etcd}
      annotations:
        summary: 'The etcd journal of node {{ $labels.node }} is late or wrong: {{ $labels.reason }}.'
        description: The EtcdJournalCurrent condition of etcd/cluster has the cause and the remedy. Backups are not affected.
        runbook: docs/alerts.md#etcdjournalfailing
    # The gaps of all hosts overlap. One that has not been scraped for a while may still have that time.
    - alert: etcdJournalGap
      expr: >-
        max(openshift_etcd_journal_gap_timestamp_seconds{job="etcd"})
        < min(last_over_time(openshift_etcd_journal_since_timestamp_seconds{job="etcd"}[30m]))
      for: 5m
      labels: {severity: warning, namespace: openshift-etcd}
      annotations:
        summary: No host's etcd journal can restore the time after {{ $value | humanizeTimestamp }}, up to the next backup.
        description: '`oc etcd backups` lists the times that can be restored. Backups are not affected.'
        runbook: docs/alerts.md#etcdjournalgap
    # The operator renews everything that has less than 400 days left.
    - alert: etcdCertificateRenewalLate
      expr: min by (secret) (openshift_etcd_operator_certificate_expiration_days) < 365
      for: 3h
      labels: {severity: warning, namespace: openshift-etcd}
      annotations:
        summary: The certificate of etcd in Secret {{ $labels.secret }} is overdue for renewal; it expires in {{ $value | printf "%.0f" }} days.
        description: See the EtcdCertSignerControllerProgressing condition of the etcd resource. It says what the renewal is waiting for.
        runbook: docs/alerts.md#etcdcertificaterenewallate
    - alert: etcdSignerCAExpirationWarning
      expr: min by (name) (openshift_etcd_operator_signer_expiration_days) < 365
      for: 3h
      labels: {severity: warning, namespace: openshift-etcd}
      annotations:
        summary: The CA {{ $labels.name }} of etcd is overdue for rotation; it expires in {{ $value | printf "%.0f" }} days.
        description: >-
          See the EtcdCertSignerControllerProgressing condition of the etcd resource. It says what the rotation is waiting for. When the CA expires,
          etcd members can no longer connect to each other.
        runbook: docs/alerts.md#etcdsignercaexpirationwarning
    - alert: etcdSignerCAExpirationCritical
      expr: min by (name) (openshift_etcd_operator_signer_expiration_days) < 90
      for: 1h
      labels: {severity: critical, namespace: openshift-etcd}
      annotations:
        summary: The CA {{ $labels.name }} of etcd expires in {{ $value | printf "%.0f" }} days.
        description: >-
          See the EtcdCertSignerControllerProgressing condition of the etcd resource, and follow its remedy now. When the CA expires, etcd
          members can no longer connect to each other.
          Skip the manual rotation of the linked runbook: the operator rotates the CA once that remedy is applied.
        runbook: docs/alerts.md#etcdsignercaexpirationcritical
        runbook_url: https://github.com/openshift/runbooks/blob/master/alerts/cluster-etcd-operator/etcdSignerCAExpirationCritical.md
    # A weekly window opens within eight days. Unlike `for`, the range is not reset when the operator's pod restarts.
    - alert: etcdHoldForgotten
      expr: >-
        min by (node) (min_over_time(openshift_etcd_operator_hold_in_force[8d])) == 1
        and on (node) max_over_time(openshift_etcd_operator_hold_in_force[1d] offset 8d)
        and on (node) max_over_time(openshift_etcd_operator_hold_in_force[15m])
      for: 30m
      labels: {severity: warning, namespace: openshift-etcd}
      annotations:
        summary: A hold on {{ with $labels.node }}node {{ . }}{{ else }}the etcd resource{{ end }} has been in force for eight days.
        description: >-
          It delays upgrades, other rollouts and defragmentation of etcd. If it is no longer needed, run
          oc etcd resume{{ with $labels.node }} {{ . }}{{ end }}.
        runbook: docs/alerts.md#etcdholdforgotten
    - alert: etcdNotMonitored
      expr: absent(up{job="etcd"})
      for: 30m
      labels: {severity: warning, namespace: openshift-etcd}
      annotations:
        summary: Prometheus sees no member of etcd, so no other alert would report a fault.
        description: Check whether Service etcd in openshift-etcd has endpoints, and whether ServiceMonitor etcd is in openshift-etcd-operator.
        runbook: docs/alerts.md#etcdnotmonitored
    - alert: etcdOperatorAbsent
      expr: >-
        absent(openshift_etcd_operator_last_pass_timestamp_seconds)
        or time() - max(openshift_etcd_operator_last_pass_timestamp_seconds) > 600
      for: 15m
      labels: {severity: warning, namespace: openshift-etcd-operator}
      annotations:
        summary: The etcd operator is not running.
        description: Check the pod of the etcd-operator Deployment in openshift-etcd-operator, and its log. etcd keeps running, but drains and replacements of control-plane machines wait.
        runbook: docs/alerts.md#etcdoperatorabsent
