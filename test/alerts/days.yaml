# What takes days, with fewer looks than in fire.yaml and quiet.yaml.
rule_files: [rules.yaml]
evaluation_interval: 10m
tests:
- name: Events will fill the database within a week.
  interval: 5m
  input_series:
  - {series: 'etcd_server_has_leader{job="etcd",node="a"}', values: 1x330}
  - {series: 'up{job="etcd",node="a"}', values: 1x330}
  - {series: openshift_etcd_operator_last_pass_timestamp_seconds, values: 0+300x330}
  - {series: 'etcd_server_quota_backend_bytes{job="etcd",node="a"}', values: 8e9x330}
  - {series: 'etcd_mvcc_db_total_size_in_bytes{job="etcd",node="a"}', values: 5e9x330}
  - {series: 'etcd_mvcc_db_total_size_in_use_in_bytes{job="etcd",node="a"}', values: 3e9+3e6x330}
  - {series: 'openshift_etcd_stored_bytes{job="etcd",node="a",resource="events"}', values: 1e9+2900000x330}
  - {series: 'openshift_etcd_stored_bytes{job="etcd",node="a",resource="secrets"}', values: 1e9x330}
  - {series: 'openshift_etcd_stored_bytes{job="etcd",node="a",resource="pods"}', values: _x300 1.01e9x30}
  promql_expr_test:
  - {expr: &firing 'count by (alertname, severity, node) (ALERTS{alertstate="firing"})', eval_time: 24h, exp_samples: []}
  - expr: *firing
    eval_time: 26h
    exp_samples: [{labels: '{alertname="etcdDatabaseFillsUp",severity="warning"}', value: 1}]
  alert_rule_test:
  - eval_time: 26h
    alertname: etcdDatabaseFillsUp
    exp_alerts:
    - exp_labels: {severity: warning, namespace: openshift-etcd}
      exp_annotations:
        summary: The database of etcd will be full in 4.7 days at the current growth rate.
        description: >-
          Delete unneeded objects, or stop what creates them. In the last day the database has grown by 796.5MiB of events, 9.537MiB of pods.
          A full database rejects writes.
        runbook: docs/alerts.md#etcddatabasefillsup

- name: Backups cannot be restored.
  interval: 5m
  input_series:
  - {series: 'etcd_server_has_leader{job="etcd",node="a"}', values: 1x900}
  - {series: 'up{job="etcd",node="a"}', values: 1x900}
  - {series: openshift_etcd_operator_last_pass_timestamp_seconds, values: 0+300x900}
  - {series: 'openshift_etcd_last_trial_restore_timestamp_seconds{job="etcd",node="a"}', values: 3600x900}
  - {series: 'openshift_etcd_last_trial_restore_timestamp_seconds{job="etcd",node="b"}', values: 3600x720 216000x180}
  - {series: 'openshift_etcd_last_trial_restore_timestamp_seconds{job="etcd",node="c"}', values: _x480 0x420}
  - {series: 'process_start_time_seconds{job="etcd",node="a"}', values: 0x900}
  - {series: 'process_start_time_seconds{job="etcd",node="b"}', values: 0x900}
  - {series: 'process_start_time_seconds{job="etcd",node="c"}', values: _x480 144000x420}
  promql_expr_test:
  - expr: count by (alertname, severity, node) (ALERTS{alertstate="firing",alertname="etcdTrialRestoreLate"})
    eval_time: 75h
    exp_samples:
    - {labels: '{alertname="etcdTrialRestoreLate",severity="warning",node="a"}', value: 1}

# Its operators create their objects within an hour.
- name: A cluster is installed.
  interval: 5m
  input_series:
  - {series: 'up{job="etcd",node="a"}', values: 1x400}
  - {series: 'etcd_server_has_leader{job="etcd",node="a"}', values: 1x400}
  - {series: openshift_etcd_operator_last_pass_timestamp_seconds, values: 0+300x400}
  - {series: 'etcd_server_quota_backend_bytes{job="etcd",node="a"}', values: 8e9x400}
  - {series: 'etcd_mvcc_db_total_size_in_use_in_bytes{job="etcd",node="a"}', values: 1e6+1e8x12 1.2e9x388}
  promql_expr_test:
  - {expr: 'count_over_time(ALERTS{alertstate="firing"}[30h])', eval_time: 30h, exp_samples: []}

- name: Somebody forgets a cordon, which holds back defragmentation.
  interval: 5m
  input_series:
  - {series: 'up{job="etcd",node="a"}', values: 1x99}
  - {series: 'etcd_server_has_leader{job="etcd",node="a"}', values: 1x99}
  - {series: openshift_etcd_operator_last_pass_timestamp_seconds, values: 0+300x99}
  - {series: 'openshift_etcd_operator_planned_work{kind="maintenance"}', values: 1x99}
  - {series: 'etcd_mvcc_db_total_size_in_bytes{job="etcd",node="a"}', values: 3e9x99}
  - {series: 'etcd_mvcc_db_total_size_in_use_in_bytes{job="etcd",node="a"}', values: 1e9x99}
  promql_expr_test:
  - {expr: *firing, eval_time: 5h, exp_samples: []}
  - expr: *firing
    eval_time: 7h
    exp_samples: [{labels: '{alertname="etcdDatabaseHighFragmentationRatio",severity="warning",node="a"}', value: 1}]

- name: The database begins to grow fast after a member has left.
  interval: 5m
  input_series:
  - {series: 'up{job="etcd",node="a"}', values: 1x24}
  - {series: 'etcd_server_has_leader{job="etcd",node="a"}', values: 1x24}
  - {series: openshift_etcd_operator_last_pass_timestamp_seconds, values: 0+300x24}
  - {series: 'etcd_server_quota_backend_bytes{job="etcd",node="a"}', values: 8e9x24}
  - {series: 'etcd_mvcc_db_total_size_in_use_in_bytes{job="etcd",node="a"}', values: 1e9x3 1e9+2e8x20}
  - {series: 'etcd_mvcc_db_total_size_in_use_in_bytes{job="etcd",node="b"}', values: 1e9x3 stale}
  promql_expr_test:
  - expr: *firing
    eval_time: 2h
    exp_samples: [{labels: '{alertname="etcdExcessiveDatabaseGrowth",severity="warning"}', value: 1}]

- name: Holds are forgotten, one of them across a restart of the operator. A weekly window and a new node raise nothing.
  interval: 10m
  input_series:
  - {series: 'openshift_etcd_operator_hold_in_force{pod="old"}', values: 1x1200}
  - {series: 'openshift_etcd_operator_hold_in_force{node="a",pod="old"}', values: 1x600 stale}
  - {series: 'openshift_etcd_operator_hold_in_force{node="a",pod="new"}', values: _x604 1x570 0x30}
  - {series: 'openshift_etcd_operator_hold_in_force{node="weekly",pod="old"}', values: 1x100 0x5 1x1001 0x5 1x90}
  - {series: 'openshift_etcd_operator_hold_in_force{node="new",pod="old"}', values: _x600 1x600}
  promql_expr_test:
  - {expr: &forgotten 'count by (alertname, node) (ALERTS{alertstate="firing",alertname="etcdHoldForgotten"})', eval_time: 191h, exp_samples: []}
  - {expr: *forgotten, eval_time: 197h, exp_samples: [{labels: '{alertname="etcdHoldForgotten"}', value: 1}]}
  alert_rule_test:
  - eval_time: 193h
    alertname: etcdHoldForgotten
    exp_alerts:
    - exp_labels: {severity: warning, namespace: openshift-etcd}
      exp_annotations:
        summary: A hold on the etcd resource has been in force for eight days.
        description: It delays upgrades, other rollouts and defragmentation of etcd. If it is no longer needed, run oc etcd resume.
        runbook: docs/alerts.md#etcdholdforgotten
    - exp_labels: {severity: warning, namespace: openshift-etcd, node: a}
      exp_annotations:
        summary: A hold on node a has been in force for eight days.
        description: It delays upgrades, other rollouts and defragmentation of etcd. If it is no longer needed, run oc etcd resume a.
        runbook: docs/alerts.md#etcdholdforgotten

- name: Free space that a hold leaves in place raises no alert until the hold has ended.
  interval: 10m
  input_series:
  - {series: 'etcd_mvcc_db_total_size_in_bytes{job="etcd",node="a"}', values: 2e9x60}
  - {series: 'etcd_mvcc_db_total_size_in_use_in_bytes{job="etcd",node="a"}', values: 8e8x60}
  - {series: 'etcd_mvcc_db_total_size_in_bytes{job="etcd",node="b"}', values: 2e9x60}
  - {series: 'etcd_mvcc_db_total_size_in_use_in_bytes{job="etcd",node="b"}', values: 8e8x60}
  - {series: openshift_etcd_operator_hold_in_force, values: 1x30 0x30}
  - {series: 'openshift_etcd_operator_hold_in_force{node="b"}', values: 1x60}
  promql_expr_test:
  - {expr: &fragmented 'count by (node) (ALERTS{alertstate="firing",alertname="etcdDatabaseHighFragmentationRatio"})', eval_time: 5h, exp_samples: []}
  - {expr: *fragmented, eval_time: 8h, exp_samples: [{labels: '{node="a"}', value: 1}]}
