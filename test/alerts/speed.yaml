# Which hardware speed is proposed (rule R18.4).
rule_files: [rules.yaml]
evaluation_interval: 20m
tests:
- name: Network and disk are too slow together, and after two hours somebody follows the proposal.
  interval: 2m
  input_series:
  - {series: 'etcd_network_peer_round_trip_time_seconds_bucket{job="etcd",node="a",To="2b",le="0.0512"}', values: 0+8x900}
  - &trips {series: 'etcd_network_peer_round_trip_time_seconds_bucket{job="etcd",node="a",To="2b",le="+Inf"}', values: 0+8x900}
  - {series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",node="b",le="0.064"}', values: 0+100x900}
  - &syncs {series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",node="b",le="+Inf"}', values: 0+100x900}
  - {series: 'openshift_etcd_operator_heartbeat_interval_seconds{chosen="true"}', values: 0.1x60 0.5x840}
  promql_expr_test:
  - {expr: &proposed 'count by (proposed) (ALERTS{alertname="etcdHardwareSpeedDoesNotFit",alertstate="firing"})', eval_time: 1h, exp_samples: []}
  - {expr: *proposed, eval_time: 2h, exp_samples: [{labels: '{proposed="Slower"}', value: 1}]}
  - {expr: *proposed, eval_time: 27h, exp_samples: []}

- name: Somebody has chosen Slower for fast hardware, and follows the proposal after a day.
  interval: 2m
  input_series:
  - &near {series: 'etcd_network_peer_round_trip_time_seconds_bucket{job="etcd",node="a",To="2b",le="0.0064"}', values: 0+8x900}
  - *trips
  - &fast {series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",node="b",le="0.008"}', values: 0+100x900}
  - *syncs
  - {series: 'openshift_etcd_operator_heartbeat_interval_seconds{chosen="true"}', values: 0.5x750 0.1x150}
  promql_expr_test:
  - {expr: *proposed, eval_time: 25h, exp_samples: [{labels: '{proposed="Standard"}', value: 1}]}
  - {expr: *proposed, eval_time: 27h, exp_samples: []}

- name: A backup slows the disk for a moment, and the day does not begin anew.
  interval: 2m
  input_series:
  - *near
  - *trips
  - {series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",node="b",le="0.008"}', values: 0+100x399 39980+100x500}
  - {series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",node="b",le="0.512"}', values: 0+100x900}
  - *syncs
  - {series: 'openshift_etcd_operator_heartbeat_interval_seconds{chosen="true"}', values: 0.5x900}
  promql_expr_test:
  - {expr: *proposed, eval_time: 25h, exp_samples: [{labels: '{proposed="Standard"}', value: 1}]}

- name: Slower is the default of the platform.
  interval: 2m
  input_series: [*near, *trips, *fast, *syncs, {series: 'openshift_etcd_operator_heartbeat_interval_seconds{chosen="false"}', values: 0.5x900}]
  promql_expr_test:
  - {expr: *proposed, eval_time: 25h, exp_samples: []}
