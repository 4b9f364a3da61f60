# What people do on purpose fires no alert.
rule_files: [rules.yaml]
evaluation_interval: 30s
tests:
# Each node is away for 20 minutes. The operator goes with the first and the last one, and comes back on another.
- name: All nodes reboot into a new release, one after the other.
  interval: 1m
  input_series:
  - {series: 'up{job="etcd",node="a"}', values: 1x10 0x20 1x100}
  - {series: 'up{job="etcd",node="b"}', values: 1x35 0x20 1x75}
  - {series: 'up{job="etcd",node="c"}', values: 1x60 0x20 1x50}
  - {series: 'etcd_server_has_leader{job="etcd",node="a"}', values: 1x10 stale _x19 0 1x100}
  - {series: 'etcd_server_has_leader{job="etcd",node="b"}', values: 1x35 stale _x19 0 1x75}
  - {series: 'etcd_server_has_leader{job="etcd",node="c"}', values: 1x60 stale _x19 0 1x50}
  - {series: 'etcd_server_leader_changes_seen_total{job="etcd",node="a"}', values: 1x10 stale _x19 1x5 3x25 5x70}
  - {series: 'etcd_server_leader_changes_seen_total{job="etcd",node="b"}', values: 1x10 3x25 stale _x19 1x5 4 5x69}
  - {series: 'etcd_server_leader_changes_seen_total{job="etcd",node="c"}', values: 1x9 3 3x22 5 6x25 stale _x19 1x50}
  - {series: 'etcd_server_proposals_failed_total{job="etcd",node="b"}', values: 0x10 9x25 stale _x19 0x75}
  - {series: 'openshift_etcd_operator_planned_work{kind="maintenance",pod="1"}', values: 0x5 1x5}
  - {series: 'openshift_etcd_operator_planned_work{kind="maintenance",pod="2"}', values: _x15 1x45 stale}
  - {series: 'openshift_etcd_operator_planned_work{kind="maintenance",pod="3"}', values: _x68 1x12 0x50}
  - {series: 'openshift_etcd_operator_last_pass_timestamp_seconds{pod="1"}', values: 0+60x10}
  - {series: 'openshift_etcd_operator_last_pass_timestamp_seconds{pod="2"}', values: _x15 960+60x45 stale}
  - {series: 'openshift_etcd_operator_last_pass_timestamp_seconds{pod="3"}', values: _x68 4140+60x62}
  - {series: 'openshift_etcd_last_backup_timestamp_seconds{job="etcd",node="a"}', values: 0x10 stale _x19 600x30 3600x70}
  - {series: 'process_start_time_seconds{job="etcd",node="a"}', values: 0x10 stale _x19 1800x100}
  promql_expr_test:
  - {expr: &fired 'count by (alertname) (count_over_time(ALERTS{alertstate="firing"}[5h]))', eval_time: 130m, exp_samples: []}

# The pod of node d waits until it is a learner, and then copies 3 GB within a minute. Node a goes with its member.
- name: A machine is replaced.
  interval: 1m
  input_series:
  - {series: 'up{job="etcd",node="a"}', values: 1x40 0x5 stale}
  - {series: 'up{job="etcd",node="b"}', values: 1x120}
  - {series: 'up{job="etcd",node="d"}', values: _x10 0x25 1x85}
  - {series: 'etcd_server_has_leader{job="etcd",node="a"}', values: 1x40 stale}
  - {series: 'etcd_server_has_leader{job="etcd",node="b"}', values: 1x120}
  - {series: 'etcd_server_has_leader{job="etcd",node="d"}', values: _x35 0 1x84}
  - {series: 'etcd_network_known_peers{job="etcd",node="a",Local="1a",Remote="1a"}', values: 1x40 stale}
  - {series: 'etcd_network_known_peers{job="etcd",node="a",Local="1a",Remote="2b"}', values: 1x40 stale}
  - {series: 'etcd_network_known_peers{job="etcd",node="a",Local="1a",Remote="4d"}', values: _x34 1x5 stale}
  - {series: 'etcd_network_known_peers{job="etcd",node="b",Local="2b",Remote="1a"}', values: 1x40 0x80}
  - {series: 'etcd_network_known_peers{job="etcd",node="b",Local="2b",Remote="2b"}', values: 1x120}
  - {series: 'etcd_network_known_peers{job="etcd",node="b",Local="2b",Remote="4d"}', values: _x34 1x86}
  - {series: 'etcd_network_known_peers{job="etcd",node="d",Local="4d",Remote="1a"}', values: _x35 1x5 0x79}
  - {series: 'etcd_network_known_peers{job="etcd",node="d",Local="4d",Remote="2b"}', values: _x35 1x85}
  - {series: 'etcd_network_known_peers{job="etcd",node="d",Local="4d",Remote="4d"}', values: _x35 1x85}
  - {series: 'etcd_server_quota_backend_bytes{job="etcd",node="b"}', values: 8e9x120}
  - {series: 'etcd_server_quota_backend_bytes{job="etcd",node="d"}', values: _x35 8e9x85}
  - {series: 'etcd_mvcc_db_total_size_in_use_in_bytes{job="etcd",node="b"}', values: 3e9x120}
  - {series: 'etcd_mvcc_db_total_size_in_use_in_bytes{job="etcd",node="d"}', values: _x35 1e6 3e9x84}
  - {series: 'etcd_mvcc_db_total_size_in_bytes{job="etcd",node="b"}', values: 3e9x120}
  - {series: 'etcd_mvcc_db_total_size_in_bytes{job="etcd",node="d"}', values: _x35 1e6 3e9x84}
  - {series: 'openshift_etcd_last_backup_timestamp_seconds{job="etcd",node="d"}', values: _x35 0x20 3300x65}
  - {series: 'process_start_time_seconds{job="etcd",node="d"}', values: _x35 2100x85}
  - {series: 'openshift_etcd_operator_planned_work{kind="replacement"}', values: 0x5 1x42 0x80}
  - {series: 'openshift_etcd_operator_action{action="Wait",reason="MembershipAsExpected"}', values: 1x5 stale _x42 1x70}
  - {series: 'openshift_etcd_operator_action{action="Wait",reason="WaitingForReplacementVoter"}', values: _x6 1x29 stale}
  # A restore sets the count back. Later the Machine is gone before the next pod of the operator is scraped.
  - {series: 'openshift_etcd_operator_replacements_total{pod="1"}', values: 8x2 7x44 stale}
  - {series: 'openshift_etcd_operator_replacements_total{pod="2"}', values: _x50 8x70}
  - {series: 'openshift_etcd_operator_last_replacement_phase_duration_seconds{phase="joined",pod="1"}', values: _x48 1800x72}
  - {series: openshift_etcd_operator_last_pass_timestamp_seconds, values: 0+60x125}
  promql_expr_test:
  - {expr: *fired, eval_time: 120m, exp_samples: []}
  # Telemetry tells of it.
  - {expr: 'openshift_etcd:replacements:last1d', eval_time: 120m, exp_samples: [{labels: 'openshift_etcd:replacements:last1d', value: 1}]}
  - expr: 'openshift_etcd:replacement_phase_seconds:last'
    eval_time: 120m
    exp_samples: [{labels: 'openshift_etcd:replacement_phase_seconds:last{phase="joined"}', value: 1800}]
  - expr: 'openshift_etcd:membership_wait_seconds:last1d'
    eval_time: 120m
    exp_samples: [{labels: 'openshift_etcd:membership_wait_seconds:last1d{reason="WaitingForReplacementVoter"}', value: 1800}]

# A drain that waits, or bare metal that is wiped. The pod on node a stays a target, and has no etcd.
- name: The node of a replaced member stays for hours.
  interval: 1m
  input_series:
  - {series: 'up{job="etcd",node="a"}', values: 1x10 0x120}
  - {series: 'up{job="etcd",node="b"}', values: 1x130}
  - {series: 'etcd_server_has_leader{job="etcd",node="b"}', values: 1x130}
  - {series: 'openshift_etcd_operator_member{member="a",role="voter",health="healthy"}', values: 1x10 stale}
  - {series: 'openshift_etcd_operator_member{member="b",role="leader",health="healthy"}', values: 1x130}
  - {series: 'openshift_etcd_operator_members{role="leader",health="healthy"}', values: 1x130}
  - {series: 'openshift_etcd_operator_members{role="voter",health="healthy"}', values: 3x10 2x120}
  - {series: openshift_etcd_operator_desired_voters, values: 3x130}
  - {series: 'openshift_etcd_operator_planned_work{kind="replacement"}', values: 1x130}
  - {series: openshift_etcd_operator_last_pass_timestamp_seconds, values: 0+60x130}
  promql_expr_test:
  - {expr: *fired, eval_time: 130m, exp_samples: []}
