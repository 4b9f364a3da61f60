# For each alert a fault that must fire it. Series have the labels that the ServiceMonitors give them. What is expected names the
# alert, its severity and the node or whatever else it is about.
rule_files: [rules.yaml]
evaluation_interval: 1m
tests:
- name: A host is lost.
  interval: 1m
  input_series:
  - {series: 'up{job="etcd",node="a"}', values: 1x10 0x200}
  - {series: 'up{job="etcd",node="b"}', values: 1x300}
  - {series: 'up{job="etcd",node="c"}', values: 1x300}
  - {series: 'etcd_server_has_leader{job="etcd",node="a"}', values: 1x10 stale}
  - {series: 'etcd_server_has_leader{job="etcd",node="b"}', values: 1x300}
  - {series: 'etcd_server_has_leader{job="etcd",node="c"}', values: 1x300}
  - &operator {series: openshift_etcd_operator_last_pass_timestamp_seconds, values: 0+60x300}
  promql_expr_test:
  - expr: &firing count by (alertname, severity, node) (ALERTS{alertstate="firing"})
    eval_time: 29m
    exp_samples: []
  - expr: *firing
    eval_time: 32m
    exp_samples: [{labels: '{alertname="etcdMembersDown",severity="critical",node="a"}', value: 1}]
  alert_rule_test:
  - eval_time: 32m
    alertname: etcdMembersDown
    exp_alerts:
    - exp_labels: {severity: critical, namespace: openshift-etcd, node: a}
      exp_annotations:
        summary: The etcd member on node a does not answer.
        description: >-
          Check whether node a is Ready, and read the log of pod etcd-a in openshift-etcd. Run oc etcd explain to see whether it is safe to
          replace the host. Until then, etcd may not survive the loss of another member.
        runbook: docs/alerts.md#etcdmembersdown
        runbook_url: https://github.com/openshift/runbooks/blob/master/alerts/cluster-etcd-operator/etcdMembersDown.md

- name: A host is lost while somebody works on another one for hours.
  interval: 1m
  input_series:
  - {series: 'up{job="etcd",node="a"}', values: 1x10 0x200}
  - {series: 'etcd_server_has_leader{job="etcd",node="b"}', values: 1x300}
  - {series: 'openshift_etcd_operator_planned_work{kind="maintenance"}', values: 1x300}
  - *operator
  promql_expr_test:
  - {expr: *firing, eval_time: 60m, exp_samples: []}
  - expr: *firing
    eval_time: 95m
    exp_samples: [{labels: '{alertname="etcdMembersDown",severity="critical",node="a"}', value: 1}]

- name: The Node of a lost host is deleted, and its member stays in the list.
  interval: 1m
  input_series:
  - {series: 'up{job="etcd",node="a"}', values: 1x10 0x2 stale}
  - {series: 'up{job="etcd",node="b"}', values: 1x40}
  - {series: 'etcd_server_has_leader{job="etcd",node="b"}', values: 1x40}
  - {series: 'openshift_etcd_operator_member{member="a",role="voter",health="unhealthy"}', values: _x11 1x30}
  - *operator
  promql_expr_test:
  - expr: *firing
    eval_time: 32m
    exp_samples: [{labels: '{alertname="etcdMembersDown",severity="critical",node="a"}', value: 1}]

- name: The member of one lost host of five is removed, and none takes its place.
  interval: 1m
  input_series:
  - {series: 'up{job="etcd",node="a"}', values: 1x10 0x30}
  - {series: 'etcd_server_has_leader{job="etcd",node="b"}', values: 1x40}
  - {series: 'openshift_etcd_operator_member{member="b",role="leader",health="healthy"}', values: 1x40}
  - {series: 'openshift_etcd_operator_member{member="c",role="voter",health="healthy"}', values: 1x40}
  - {series: 'openshift_etcd_operator_members{role="leader",health="healthy"}', values: 1x40}
  - {series: 'openshift_etcd_operator_members{role="voter",health="healthy"}', values: 3x40}
  - {series: openshift_etcd_operator_desired_voters, values: 5x40}
  - *operator
  promql_expr_test:
  - expr: *firing
    eval_time: 32m
    exp_samples: [{labels: '{alertname="etcdMembersDown",severity="critical",node="a"}', value: 1}]

- name: A learner is lost beside three healthy voters.
  interval: 1m
  input_series:
  - {series: 'up{job="etcd",node="d"}', values: 1x10 0x30}
  - {series: 'etcd_server_has_leader{job="etcd",node="b"}', values: 1x40}
  - {series: 'openshift_etcd_operator_member{member="d",role="learner",health="unhealthy"}', values: _x11 1x30}
  - {series: 'openshift_etcd_operator_members{role="leader",health="healthy"}', values: 1x40}
  - {series: 'openshift_etcd_operator_members{role="voter",health="healthy"}', values: 2x40}
  - {series: openshift_etcd_operator_desired_voters, values: 3x40}
  - *operator
  promql_expr_test:
  - expr: *firing
    eval_time: 32m
    exp_samples: [{labels: '{alertname="etcdMembersDown",severity="critical",node="d"}', value: 1}]

- name: Two of three hosts are lost.
  interval: 1m
  input_series:
  - {series: 'up{job="etcd",node="a"}', values: 1x10 0x200}
  - {series: 'up{job="etcd",node="b"}', values: 1x10 0x200}
  - {series: 'up{job="etcd",node="c"}', values: 1x300}
  - {series: 'etcd_server_has_leader{job="etcd",node="a"}', values: 1x10 stale}
  - {series: 'etcd_server_has_leader{job="etcd",node="b"}', values: 1x10 stale}
  - {series: 'etcd_server_has_leader{job="etcd",node="c"}', values: 1x10 0x200}
  - *operator
  promql_expr_test:
  - expr: *firing
    eval_time: 15m
    exp_samples:
    - {labels: '{alertname="etcdInsufficientMembers",severity="critical"}', value: 1}
    - {labels: '{alertname="etcdNoLeader",severity="critical",node="c"}', value: 1}
  alert_rule_test:
  - eval_time: 15m
    alertname: etcdInsufficientMembers
    exp_alerts:
    - exp_labels: {severity: critical, namespace: openshift-etcd}
      exp_annotations:
        summary: etcd has no quorum, so the cluster accepts no changes.
        description: >-
          Bring back the members that do not answer. They are on node a, node b. Do not delete their Machines, and do not restart the members
          that still run.
          Unlike in the linked runbook, restore no backup while a host has intact data: if hosts are gone for good, run quorum-restore.sh.
        runbook: docs/alerts.md#etcdinsufficientmembers
        runbook_url: https://github.com/openshift/runbooks/blob/master/alerts/cluster-etcd-operator/etcdInsufficientMembers.md

- name: Prometheus does not find the members, though all is well.
  interval: 1m
  input_series: [*operator]
  promql_expr_test:
  - expr: *firing
    eval_time: 35m
    exp_samples: [{labels: '{alertname="etcdNotMonitored",severity="warning"}', value: 1}]

- name: All members are gone.
  interval: 1m
  input_series:
  - {series: 'up{job="etcd",node="a"}', values: 0x300}
  - *operator
  promql_expr_test:
  - expr: *firing
    eval_time: 5m
    exp_samples: [{labels: '{alertname="etcdInsufficientMembers",severity="critical"}', value: 1}]

- name: The disk of one node is slow, and leaders change because of it.
  interval: 1m
  input_series:
  - &leader {series: 'etcd_server_has_leader{job="etcd",node="a"}', values: 1x300}
  - &up {series: 'up{job="etcd",node="a"}', values: 1x300}
  - *operator
  - {series: 'etcd_server_leader_changes_seen_total{job="etcd",node="a"}', values: 1x10 2+0.5x100}
  - {series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",node="a",le="0.008"}', values: 0+100x300}
  - {series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",node="a",le="+Inf"}', values: 0+100x300}
  - {series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",node="b",le="0.512"}', values: 0+50x300}
  - {series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",node="b",le="1.024"}', values: 0+100x300}
  - {series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",node="b",le="2.048"}', values: 0+104x300}
  - {series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",node="b",le="+Inf"}', values: 0+104x300}
  - {series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",node="b",le="0.256"}', values: 0+50x300}
  - {series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",node="b",le="0.512"}', values: 0+100x300}
  - {series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",node="b",le="+Inf"}', values: 0+100x300}
  promql_expr_test:
  - expr: *firing
    eval_time: 35m
    exp_samples:
    - {labels: '{alertname="etcdHighNumberOfLeaderChanges",severity="warning"}', value: 1}
    - {labels: '{alertname="etcdHighFsyncDurations",severity="warning",node="b"}', value: 1}
    - {labels: '{alertname="etcdHighFsyncDurations",severity="critical",node="b"}', value: 1}
    - {labels: '{alertname="etcdHighCommitDurations",severity="warning",node="b"}', value: 1}
  alert_rule_test:
  - eval_time: 35m
    alertname: etcdHighNumberOfLeaderChanges
    exp_alerts:
    - exp_labels: {severity: warning, namespace: openshift-etcd}
      exp_annotations:
        summary: etcd has changed its leader 8 times in 15 minutes.
        description: >-
          Check the disk of node b, which is the slowest, and the network between the control-plane nodes. Each change delays all writes
          for a second or more.
        runbook: docs/alerts.md#etcdhighnumberofleaderchanges

- name: The network between two nodes is slow, and requests are too.
  interval: 1m
  input_series:
  - *leader
  - *up
  - *operator
  - {series: 'etcd_server_id{job="etcd",node="b",server_id="2b"}', values: 1x300}
  - {series: 'etcd_network_peer_round_trip_time_seconds_bucket{job="etcd",node="a",To="2b",le="0.1024"}', values: 0+10x300}
  - {series: 'etcd_network_peer_round_trip_time_seconds_bucket{job="etcd",node="a",To="2b",le="0.2048"}', values: 0+20x300}
  - {series: 'etcd_network_peer_round_trip_time_seconds_bucket{job="etcd",node="a",To="2b",le="+Inf"}', values: 0+20x300}
  - &reads1 {series: 'grpc_server_handling_seconds_bucket{job="etcd",node="a",grpc_method="Range",le="1"}', values: 0+10x300}
  - &reads2 {series: 'grpc_server_handling_seconds_bucket{job="etcd",node="a",grpc_method="Range",le="2.5"}', values: 0+20x300}
  - &readsAll {series: 'grpc_server_handling_seconds_bucket{job="etcd",node="a",grpc_method="Range",le="+Inf"}', values: 0+20x300}
  - &writes1 {series: 'grpc_server_handling_seconds_bucket{job="etcd",node="a",grpc_method="Txn",le="1"}', values: 0+10x300}
  - &writes2 {series: 'grpc_server_handling_seconds_bucket{job="etcd",node="a",grpc_method="Txn",le="2.5"}', values: 0+20x300}
  - &writesAll {series: 'grpc_server_handling_seconds_bucket{job="etcd",node="a",grpc_method="Txn",le="+Inf"}', values: 0+20x300}
  - &served {series: 'grpc_server_handled_total{job="etcd",node="a",grpc_method="Txn",grpc_code="OK"}', values: 0+90x300}
  - &failed {series: 'grpc_server_handled_total{job="etcd",node="a",grpc_method="Txn",grpc_code="Unavailable"}', values: 0+10x300}
  - {series: 'etcd_server_proposals_failed_total{job="etcd",node="a"}', values: 0+1x300}
  promql_expr_test:
  - expr: *firing
    eval_time: 35m
    exp_samples:
    - {labels: '{alertname="etcdMemberCommunicationSlow",severity="warning",node="a"}', value: 1}
    - {labels: '{alertname="etcdGRPCReadRequestsSlow",severity="warning",node="a"}', value: 1}
    - {labels: '{alertname="etcdGRPCWriteRequestsSlow",severity="warning",node="a"}', value: 1}
    - {labels: '{alertname="etcdHighNumberOfFailedGRPCRequests",severity="warning",node="a"}', value: 1}
    - {labels: '{alertname="etcdHighNumberOfFailedProposals",severity="warning",node="a"}', value: 1}
  alert_rule_test:
  - eval_time: 35m
    alertname: etcdMemberCommunicationSlow
    exp_alerts:
    - exp_labels: {severity: warning, namespace: openshift-etcd, node: a, To: 2b}
      exp_annotations:
        summary: Messages between the etcd members on nodes a and b take 202.8ms.
        description: Check the network between the two nodes, and whether one of them is short of CPU.
        runbook: docs/alerts.md#etcdmembercommunicationslow

- name: Requests are slow and fail. A rollout does not excuse that, and a defragmentation does so for an hour at most.
  interval: 1m
  input_series:
  - *leader
  - *up
  - *operator
  - *reads1
  - *reads2
  - *readsAll
  - *writes1
  - *writes2
  - *writesAll
  - *served
  - *failed
  - {series: 'openshift_etcd_operator_planned_work{kind="rollout"}', values: 1x20 0x50 1x230}
  - {series: 'openshift_etcd_operator_planned_work{kind="defragmentation"}', values: 0x20 1x280}
  promql_expr_test:
  - expr: *firing
    eval_time: 20m
    exp_samples: &requests
    - {labels: '{alertname="etcdGRPCReadRequestsSlow",severity="warning",node="a"}', value: 1}
    - {labels: '{alertname="etcdGRPCWriteRequestsSlow",severity="warning",node="a"}', value: 1}
    - {labels: '{alertname="etcdHighNumberOfFailedGRPCRequests",severity="warning",node="a"}', value: 1}
  - {expr: *firing, eval_time: 1h, exp_samples: []}
  - {expr: *firing, eval_time: 1h40m, exp_samples: *requests}

- name: The database fills up.
  interval: 1m
  input_series:
  - *leader
  - *up
  - *operator
  - {series: 'etcd_server_quota_backend_bytes{job="etcd",node="a"}', values: 1000x300}
  - {series: 'etcd_mvcc_db_total_size_in_bytes{job="etcd",node="a"}', values: 600+2x300}
  - {series: 'etcd_mvcc_db_total_size_in_use_in_bytes{job="etcd",node="a"}', values: 600+2x300}
  promql_expr_test:
  - expr: *firing
    eval_time: 20m
    exp_samples: [{labels: '{alertname="etcdExcessiveDatabaseGrowth",severity="warning"}', value: 1}]
  - expr: count by (alertname, severity, node) (ALERTS{alertstate="firing",alertname="etcdDatabaseQuotaLowSpace"})
    eval_time: 140m
    exp_samples:
    - {labels: '{alertname="etcdDatabaseQuotaLowSpace",severity="info",node="a"}', value: 1}
    - {labels: '{alertname="etcdDatabaseQuotaLowSpace",severity="warning",node="a"}', value: 1}
    - {labels: '{alertname="etcdDatabaseQuotaLowSpace",severity="critical",node="a"}', value: 1}

- name: The database is mostly free space.
  interval: 1m
  input_series:
  - *leader
  - *up
  - *operator
  - {series: 'etcd_server_quota_backend_bytes{job="etcd",node="a"}', values: 8e9x300}
  - {series: 'etcd_mvcc_db_total_size_in_bytes{job="etcd",node="a"}', values: 2e9x300}
  - {series: 'etcd_mvcc_db_total_size_in_use_in_bytes{job="etcd",node="a"}', values: 8e8x300}
  promql_expr_test:
  - expr: *firing
    eval_time: 125m
    exp_samples: [{labels: '{alertname="etcdDatabaseHighFragmentationRatio",severity="warning",node="a"}', value: 1}]

- name: Each defragmentation fails, and the operator tries again after an hour.
  interval: 1m
  input_series:
  - *leader
  - *up
  - *operator
  - {series: 'etcd_mvcc_db_total_size_in_bytes{job="etcd",node="a"}', values: 2e9x300}
  - {series: 'etcd_mvcc_db_total_size_in_use_in_bytes{job="etcd",node="a"}', values: 8e8x300}
  - {series: 'openshift_etcd_operator_planned_work{kind="defragmentation"}', values: 1x2 0x59 1x2 0x59 1x2 0x59}
  - {series: 'openshift_etcd_operator_planned_work{kind="rollout"}', values: 0x300}
  promql_expr_test:
  - expr: *firing
    eval_time: 130m
    exp_samples: [{labels: '{alertname="etcdDatabaseHighFragmentationRatio",severity="warning",node="a"}', value: 1}]

- name: Member lists and data differ.
  interval: 1m
  input_series:
  - *leader
  - *up
  - *operator
  - {series: 'up{job="etcd",node="b"}', values: 1x300}
  - {series: 'etcd_network_known_peers{job="etcd",node="a",Local="1a",Remote="1a"}', values: 1x300}
  - {series: 'etcd_network_known_peers{job="etcd",node="a",Local="1a",Remote="2b"}', values: 1x300}
  - {series: 'etcd_network_known_peers{job="etcd",node="a",Local="1a",Remote="3c"}', values: 1x300}
  - {series: 'etcd_network_known_peers{job="etcd",node="b",Local="2b",Remote="1a"}', values: 1x300}
  - {series: 'etcd_network_known_peers{job="etcd",node="b",Local="2b",Remote="2b"}', values: 1x300}
  - {series: 'etcd_network_known_peers{job="etcd",node="b",Local="2b",Remote="3c"}', values: 0x300}
  - {series: 'openshift_etcd_operator_member_alarm{member="b",alarm="CORRUPT"}', values: 1x300}
  promql_expr_test:
  - expr: count by (alertname, Remote, deviation) (ALERTS{alertstate="firing"})
    eval_time: 12m
    exp_samples:
    - {labels: '{alertname="etcdMemberListsDiffer",Remote="3c"}', value: 1}
    - {labels: '{alertname="etcdDataDiffer",deviation="the data of b"}', value: 1}
  alert_rule_test:
  - eval_time: 12m
    alertname: etcdMemberListsDiffer
    exp_alerts:
    - exp_labels: {severity: critical, namespace: openshift-etcd, Remote: 3c}
      exp_annotations:
        summary: Some members of etcd list member 3c, and others do not.
        description: >-
          Do not restart, add or remove a member by hand. Compare the list of node b, which does not have it, with those of the others.
          Then replace the machines whose list is wrong, one at a time, and skip the manual steps of the linked guide.
        runbook: docs/alerts.md#etcdmemberlistsdiffer
        runbook_url: https://etcd.io/docs/v3.6/op-guide/data_corruption/

- name: A link breaks in one direction during a rollout, its error changes, and it is repaired.
  interval: 1m
  input_series:
  - *leader
  - *up
  - *operator
  - {series: 'openshift_etcd_operator_planned_work{kind="rollout"}', values: 1x30}
  - {series: 'openshift_etcd_operator_peer_link_broken{member="b",peer="c",error="i/o timeout"}', values: _x5 1x4 stale}
  - {series: 'openshift_etcd_operator_peer_link_broken{member="b",peer="c",error="no route to host"}', values: _x10 1x4 stale}
  promql_expr_test:
  - {expr: *firing, eval_time: 4m, exp_samples: []}
  - {expr: *firing, eval_time: 5m, exp_samples: [{labels: '{alertname="etcdPeerLinkBroken",severity="warning",node="b"}', value: 1}]}
  # It stays one alert.
  - {expr: 'count(count_over_time(ALERTS[1h]))', eval_time: 20m, exp_samples: [{labels: '{}', value: 1}]}
  - {expr: *firing, eval_time: 15m, exp_samples: []}
  alert_rule_test:
  - eval_time: 12m
    alertname: etcdPeerLinkBroken
    exp_alerts:
    - exp_labels: {severity: warning, namespace: openshift-etcd, node: b, peer: c}
      exp_annotations:
        summary: 'etcd on node b cannot reliably reach port 2380 of node c: no route to host.'
        description: >-
          Run `oc etcd explain` for the remedy. TCP port 2380 must work between the two nodes, in both directions.
          Until then, do not restart another control-plane node: etcd may
          need it for quorum. Run oc etcd explain to see which.
        runbook: docs/alerts.md#etcdpeerlinkbroken

- name: Nobody takes care.
  interval: 1m
  input_series:
  - *leader
  - *up
  - {series: openshift_etcd_operator_last_pass_timestamp_seconds, values: 0+60x20 1200x300}
  - {series: 'openshift_etcd_last_backup_timestamp_seconds{job="etcd",node="a"}', values: 3600x300}
  - {series: 'openshift_etcd_last_backup_timestamp_seconds{job="etcd",node="b"}', values: 0x300}
  - {series: 'process_start_time_seconds{job="etcd",node="a"}', values: 0x300}
  - {series: 'process_start_time_seconds{job="etcd",node="b"}', values: 0x100 6000x200}
  - {series: 'openshift_etcd_operator_certificate_expiration_days{secret="etcd-peer-a",state="served"}', values: 364x300}
  - {series: 'openshift_etcd_operator_certificate_expiration_days{secret="etcd-peer-a",state="stored"}', values: 1800x300}
  - {series: 'openshift_etcd_operator_signer_expiration_days{name="signer-ca"}', values: 364x300}
  - {series: 'openshift_etcd_operator_signer_expiration_days{name="metrics-signer-ca"}', values: 89x300}
  promql_expr_test:
  - expr: count by (alertname, severity, node, secret, name) (ALERTS{alertstate="firing"})
    eval_time: 250m
    exp_samples:
    - {labels: '{alertname="etcdOperatorAbsent",severity="warning"}', value: 1}
    - {labels: '{alertname="etcdBackupsLate",severity="warning",node="a"}', value: 1}
    - {labels: '{alertname="etcdCertificateRenewalLate",severity="warning",secret="etcd-peer-a"}', value: 1}
    - {labels: '{alertname="etcdSignerCAExpirationWarning",severity="warning",name="signer-ca"}', value: 1}
    - {labels: '{alertname="etcdSignerCAExpirationWarning",severity="warning",name="metrics-signer-ca"}', value: 1}
    - {labels: '{alertname="etcdSignerCAExpirationCritical",severity="critical",name="metrics-signer-ca"}', value: 1}

- name: One journal is late for long and another briefly. The gaps of the two hosts overlap only from minute 20 on.
  interval: 1m
  input_series:
  - {series: 'openshift_etcd_journal_failed{job="etcd",node="a",reason="JournalLate"}', values: 1x30}
  - {series: 'openshift_etcd_journal_failed{job="etcd",node="b",reason="JournalLate"}', values: _x10 1x10 stale}
  - {series: 'openshift_etcd_journal_gap_timestamp_seconds{job="etcd",node="a"}', values: 100x30}
  - {series: 'openshift_etcd_journal_since_timestamp_seconds{job="etcd",node="a"}', values: 200x19 400x10}
  - {series: 'openshift_etcd_journal_gap_timestamp_seconds{job="etcd",node="b"}', values: 300x30}
  - {series: 'openshift_etcd_journal_since_timestamp_seconds{job="etcd",node="b"}', values: 400x30}
  promql_expr_test:
  - expr: count by (alertname, severity, node) (ALERTS{alertstate="firing",alertname=~"etcdJournal.*"})
    eval_time: 19m
    exp_samples:
    - {labels: '{alertname="etcdJournalFailing",severity="warning",node="a"}', value: 1}
  - expr: count by (alertname, severity, node) (ALERTS{alertstate="firing",alertname=~"etcdJournal.*"})
    eval_time: 28m
    exp_samples:
    - {labels: '{alertname="etcdJournalFailing",severity="warning",node="a"}', value: 1}
    - {labels: '{alertname="etcdJournalGap",severity="warning"}', value: 1}

- name: The object store fails for changing reasons, and for another host only briefly.
  interval: 1m
  input_series:
  - {series: 'openshift_etcd_offsite_backup_failed{job="etcd",node="a",reason="OffsiteStoreSlow"}', values: 1x20 stale}
  - {series: 'openshift_etcd_offsite_backup_failed{job="etcd",node="a",reason="OffsiteStoreFull"}', values: _x21 1x30}
  - {series: 'openshift_etcd_offsite_backup_failed{job="etcd",node="b",reason="OffsiteStoreFull"}', values: _x20 1x30}
  promql_expr_test:
  - expr: count by (alertname, severity, node, reason) (ALERTS{alertstate="firing",alertname="etcdOffsiteBackupsFailing"})
    eval_time: 40m
    exp_samples:
    - {labels: '{alertname="etcdOffsiteBackupsFailing",severity="warning",node="a",reason="OffsiteStoreFull"}', value: 1}
