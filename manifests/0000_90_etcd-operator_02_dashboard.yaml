# What the console shows below Observe, Dashboards. It takes one key, in the format of Grafana 6, and draws graph, singlestat and
# table. Rows of a table whose first label (by name) is the same become one row; label "a" is there to keep them apart.
apiVersion: v1
kind: ConfigMap
metadata:
  name: etcd-dashboard
  namespace: openshift-config-managed
  annotations:
    include.release.openshift.io/self-managed-high-availability: "true"
    include.release.openshift.io/single-node-developer: "true"
    capability.openshift.io/name: Console
  labels:
    console.openshift.io/dashboard: "true"
data:
  etcd.json: |
    {
      "title": "etcd",
      "tags": ["etcd"],
      "templating": {"list": []},
      "rows": [
        {"title": "Members", "showTitle": true, "panels": [
          {"id": 1, "type": "singlestat", "span": 2, "title": "Healthy voters", "format": "short", "decimals": 0,
            "targets": [{"expr": "sum(openshift_etcd_operator_members{role=~'leader|voter',health='healthy'})"}]},
          {"id": 2, "type": "singlestat", "span": 2, "title": "All voters", "format": "short", "decimals": 0,
            "targets": [{"expr": "sum(openshift_etcd_operator_members{role=~'leader|voter'})"}]},
          {"id": 3, "type": "table", "span": 4, "title": "Members", "transform": "table",
            "styles": [
              {"alias": "Member", "pattern": "member", "type": "string"},
              {"alias": "Role", "pattern": "role", "type": "string"},
              {"alias": "Health", "pattern": "health", "type": "string"}],
            "targets": [{"refId": "A", "expr": "label_replace(max by (id, member, role, health) (openshift_etcd_operator_member), 'a', '$1', 'id', '(.*)')"}]},
          {"id": 4, "type": "table", "span": 4, "title": "Revision of the etcd pod", "transform": "table",
            "styles": [
              {"alias": "Node", "pattern": "node", "type": "string"},
              {"alias": "Runs", "pattern": "Value #A", "type": "number", "decimals": 0},
              {"alias": "Takes", "pattern": "Value #B", "type": "number", "decimals": 0}],
            "targets": [
              {"refId": "A", "expr": "max by (node) (openshift_etcd_operator_node_revision{state='current'})"},
              {"refId": "B", "expr": "max by (node) (openshift_etcd_operator_node_revision{state='target'}) > 0"}]}
        ]},
        {"title": "Who waits for what", "showTitle": true, "panels": [
          {"id": 5, "type": "table", "span": 4, "title": "What the operator does about members", "transform": "table",
            "styles": [
              {"alias": "Does", "pattern": "action", "type": "string"},
              {"alias": "Because", "pattern": "reason", "type": "string"}],
            "targets": [{"refId": "A", "expr": "max by (action, reason) (openshift_etcd_operator_action)"}]},
          {"id": 6, "type": "table", "span": 4, "title": "What has to wait", "transform": "table",
            "styles": [
              {"alias": "About", "pattern": "about", "type": "string"},
              {"alias": "Step", "pattern": "action", "type": "string"},
              {"alias": "Rule", "pattern": "rule", "type": "string"},
              {"alias": "How many", "pattern": "Value #A", "type": "number", "decimals": 0}],
            "targets": [{"refId": "A", "expr": "label_join(sum by (about, action, rule) (openshift_etcd_operator_refused_actions), 'a', ' ', 'about', 'action', 'rule')"}]},
          {"id": 7, "type": "table", "span": 4, "title": "Machines that are replaced, minutes since", "transform": "table",
            "styles": [
              {"alias": "Machine", "pattern": "machine", "type": "string"},
              {"alias": "Deleted", "pattern": "Value #A", "type": "number", "decimals": 0},
              {"alias": "Enough others vote", "pattern": "Value #B", "type": "number", "decimals": 0},
              {"alias": "Member gone", "pattern": "Value #C", "type": "number", "decimals": 0},
              {"alias": "Free to go", "pattern": "Value #D", "type": "number", "decimals": 0}],
            "targets": [
              {"refId": "A", "expr": "(time() - max by (machine) (openshift_etcd_operator_replacement_phase_timestamp_seconds{phase='deleting'})) / 60"},
              {"refId": "B", "expr": "(time() - max by (machine) (openshift_etcd_operator_replacement_phase_timestamp_seconds{phase='joined'})) / 60"},
              {"refId": "C", "expr": "(time() - max by (machine) (openshift_etcd_operator_replacement_phase_timestamp_seconds{phase='removed'})) / 60"},
              {"refId": "D", "expr": "(time() - max by (machine) (openshift_etcd_operator_replacement_phase_timestamp_seconds{phase='released'})) / 60"}]},
          {"id": 16, "type": "graph", "span": 6, "title": "Replacements: 1 deleted, 2 enough others vote, 3 member gone, 4 free to go", "legend": {"show": true},
            "targets": [{"legendFormat": "{{machine}}", "expr": "count by (machine) (max by (machine, phase) (openshift_etcd_operator_replacement_phase_timestamp_seconds))"}]},
          {"id": 17, "type": "graph", "span": 6, "title": "Planned work: 1 while it goes on", "legend": {"show": true},
            "targets": [{"legendFormat": "{{kind}}", "expr": "max by (kind) (openshift_etcd_operator_planned_work)"}]}
        ]},
        {"title": "Speed: the slowest of a hundred, in seconds", "showTitle": true, "panels": [
          {"id": 8, "type": "graph", "span": 4, "title": "Disk: sync of the log", "legend": {"show": true},
            "targets": [{"legendFormat": "{{node}}", "expr": "histogram_quantile(0.99, sum by (node, le) (rate(etcd_disk_wal_fsync_duration_seconds_bucket{job='etcd'}[$__rate_interval])))"}]},
          {"id": 9, "type": "graph", "span": 4, "title": "Disk: save of the database", "legend": {"show": true},
            "targets": [{"legendFormat": "{{node}}", "expr": "histogram_quantile(0.99, sum by (node, le) (rate(etcd_disk_backend_commit_duration_seconds_bucket{job='etcd'}[$__rate_interval])))"}]},
          {"id": 10, "type": "graph", "span": 4, "title": "Network: from a member to another and back", "legend": {"show": true},
            "targets": [{"legendFormat": "{{node}} to {{peer}}", "expr": "histogram_quantile(0.99, sum by (node, To, le) (rate(etcd_network_peer_round_trip_time_seconds_bucket{job='etcd'}[$__rate_interval]))) * on (To) group_left (peer) topk by (To) (1, label_join(label_join(etcd_server_id{job='etcd'}, 'To', '', 'server_id'), 'peer', '', 'node'))"}]},
          {"id": 11, "type": "graph", "span": 6, "title": "Requests per second", "legend": {"show": true},
            "targets": [{"legendFormat": "{{node}}", "expr": "sum by (node) (rate(grpc_server_handled_total{job='etcd'}[$__rate_interval]))"}]},
          {"id": 12, "type": "graph", "span": 6, "title": "Leader changes in 15 minutes", "legend": {"show": true},
            "targets": [{"legendFormat": "{{node}}", "expr": "max by (node) (increase(etcd_server_leader_changes_seen_total{job='etcd'}[15m]))"}]}
        ]},
        {"title": "Space and backups", "showTitle": true, "panels": [
          {"id": 13, "type": "singlestat", "span": 3, "title": "Days until the database is full", "format": "short", "decimals": 1,
            "valueMaps": [{"op": "=", "value": "null", "text": "not in sight"}],
            "targets": [{"expr": "openshift_etcd:days_until_full:last1d"}]},
          {"id": 14, "type": "graph", "span": 5, "title": "Database: file, what is in use, and the limit", "legend": {"show": true}, "yaxes": [{"format": "bytes"}],
            "targets": [
              {"legendFormat": "{{node}}: file", "expr": "max by (node) (etcd_mvcc_db_total_size_in_bytes{job='etcd'})"},
              {"legendFormat": "{{node}}: in use", "expr": "max by (node) (etcd_mvcc_db_total_size_in_use_in_bytes{job='etcd'})"},
              {"legendFormat": "limit", "expr": "min(etcd_server_quota_backend_bytes{job='etcd'})"}]},
          {"id": 18, "type": "graph", "span": 4, "title": "What is in the database", "legend": {"show": true}, "yaxes": [{"format": "bytes"}],
            "targets": [{"legendFormat": "{{resource}}", "expr": "max by (resource) (openshift_etcd_stored_bytes{job='etcd'})"}]},
          {"id": 19, "type": "table", "span": 6, "title": "What has grown within a day", "transform": "table",
            "styles": [
              {"alias": "Objects", "pattern": "resource", "type": "string"},
              {"alias": "MiB", "pattern": "Value #A", "type": "number", "decimals": 1}],
            "targets": [{"refId": "A", "expr": "openshift_etcd:growth_bytes:last1d / 1048576 > 1"}]},
          {"id": 15, "type": "table", "span": 6, "title": "Last good backup", "transform": "table",
            "styles": [
              {"alias": "Node", "pattern": "node", "type": "string"},
              {"alias": "Minutes ago", "pattern": "Value #A", "type": "number", "decimals": 0},
              {"alias": "One restored, hours ago", "pattern": "Value #B", "type": "number", "decimals": 0}],
            "targets": [
              {"refId": "A", "expr": "(time() - max by (node) (openshift_etcd_last_backup_timestamp_seconds{job='etcd'} > 0)) / 60"},
              {"refId": "B", "expr": "(time() - max by (node) (openshift_etcd_last_trial_restore_timestamp_seconds{job='etcd'} > 0)) / 3600"}]}
        ]}
      ]
    }
