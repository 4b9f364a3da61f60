# The etcd pod of the operator that OpenShift ships today. Package today says what becomes of the placeholders. Left out are init
# containers that only check or copy.
apiVersion: v1
kind: Pod
metadata:
  name: etcd
  namespace: openshift-etcd
  annotations:
    kubectl.kubernetes.io/default-container: etcd
    target.workload.openshift.io/management: '{"effect": "PreferredDuringScheduling"}'
  labels: {app: etcd, k8s-app: etcd, etcd: "true", revision: "REVISION"}
spec:
  hostNetwork: true
  priority: 2000001000
  priorityClassName: system-node-critical
  tolerations: [{operator: Exists}]
  initContainers:
  - name: setup
    image: {{image}}
    imagePullPolicy: IfNotPresent
    command: [/bin/sh, -c, "chmod 0600 /var/log/etcd /var/lib/etcd-auto-backup"]
    terminationMessagePolicy: FallbackToLogsOnError
    resources: {requests: {memory: 50Mi, cpu: 5m}}
    securityContext: {privileged: true}
    volumeMounts:
    - {mountPath: /var/log/etcd, name: log-dir}
    - {mountPath: /var/lib/etcd-auto-backup, name: etcd-auto-backup-dir}
  containers:
  - name: etcdctl
    image: {{image}}
    imagePullPolicy: IfNotPresent
    command: [/bin/bash, -c, "trap 'exit 0' TERM; sleep infinity & wait"]
    terminationMessagePolicy: FallbackToLogsOnError
    resources: {requests: {memory: 60Mi, cpu: 10m}}
    volumeMounts: &mounts
    - {mountPath: /etc/kubernetes/manifests, name: static-pod-dir}
    - {mountPath: /etc/kubernetes/static-pod-resources, name: resource-dir}
    - {mountPath: /etc/kubernetes/static-pod-certs, name: cert-dir}
    - {mountPath: /var/lib/etcd/, name: data-dir}
    env: &env
    - {name: ETCD_STATIC_POD_VERSION, value: "REVISION"}
    - {name: ALL_ETCD_ENDPOINTS, value: "{{range $i, $h := .}}{{if $i}},{{end}}https://{{$h.Address}}:2379{{end}}"}
    - {name: ETCDCTL_ENDPOINTS, value: "{{range $i, $h := .}}{{if $i}},{{end}}https://{{$h.Address}}:2379{{end}}"}
    - {name: ETCDCTL_CACERT, value: /etc/kubernetes/static-pod-certs/configmaps/etcd-all-bundles/server-ca-bundle.crt}
    - {name: ETCDCTL_CERT, value: /etc/kubernetes/static-pod-certs/secrets/etcd-all-certs/etcd-peer-NODE_NAME.crt}
    - {name: ETCDCTL_KEY, value: /etc/kubernetes/static-pod-certs/secrets/etcd-all-certs/etcd-peer-NODE_NAME.key}
    - {name: ETCD_DATA_DIR, value: /var/lib/etcd}
    - {name: ETCD_INITIAL_CLUSTER_STATE, value: existing}
    - {name: ETCD_ENABLE_PPROF, value: "true"}
    - {name: ETCD_WATCH_PROGRESS_NOTIFY_INTERVAL, value: 5s}
    - {name: ETCD_SOCKET_REUSE_ADDRESS, value: "true"}
    - {name: ETCD_WARNING_APPLY_DURATION, value: 200ms}
    - {name: ETCD_HEARTBEAT_INTERVAL, value: "100"}
    - {name: ETCD_ELECTION_TIMEOUT, value: "1000"}
    - {name: ETCD_QUOTA_BACKEND_BYTES, value: "8589934592"}
    - {name: ETCD_MAX_LEARNERS, value: "{{len .}}"}
    - {name: ETCD_TLS_MIN_VERSION, value: TLS1.2}
    - {name: ETCD_CIPHER_SUITES, value: "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256,TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256,TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384,TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384"}
    - {name: ETCD_IMAGE, value: "{{image}}"}
{{- range .}}
    - {name: NODE_{{variable .Name}}_ETCD_NAME, value: {{.Name}}}
    - {name: NODE_{{variable .Name}}_IP, value: "{{.Address}}"}
    - {name: NODE_{{variable .Name}}_ETCD_URL_HOST, value: "{{.Address}}"}
{{- end}}
  - name: etcd
    image: {{image}}
    imagePullPolicy: IfNotPresent
    command:
    - /bin/sh
    - -c
    - |
      etcdctl member list || true
      ETCD_INITIAL_CLUSTER=$(discover-etcd-initial-cluster --cacert=$ETCDCTL_CACERT --cert=$ETCDCTL_CERT --key=$ETCDCTL_KEY \
        --endpoints=$ALL_ETCD_ENDPOINTS --data-dir=/var/lib/etcd --target-peer-url-host=$NODE_NODE_ENVVAR_NAME_ETCD_URL_HOST --target-name=NODE_NAME) || exit 1
      export ETCD_INITIAL_CLUSTER
      while [ -n "$(ss -Htan '( sport = :2379 or sport = :2380 or sport = :2381 or sport = :9978 )')" ]; do sleep 1; done
      export ETCD_NAME=$NODE_NODE_ENVVAR_NAME_ETCD_NAME
      exec nice -n -19 ionice -c2 -n0 etcd \
        --logger=zap --log-level=info --feature-gates=InitialCorruptCheck=true \
        --initial-advertise-peer-urls=https://$NODE_NODE_ENVVAR_NAME_IP:2380 --advertise-client-urls=https://$NODE_NODE_ENVVAR_NAME_IP:2379 \
        --cert-file=/etc/kubernetes/static-pod-certs/secrets/etcd-all-certs/etcd-serving-NODE_NAME.crt \
        --key-file=/etc/kubernetes/static-pod-certs/secrets/etcd-all-certs/etcd-serving-NODE_NAME.key \
        --trusted-ca-file=$ETCDCTL_CACERT --client-cert-auth=true \
        --peer-cert-file=$ETCDCTL_CERT --peer-key-file=$ETCDCTL_KEY --peer-trusted-ca-file=$ETCDCTL_CACERT --peer-client-cert-auth=true \
        --listen-client-urls=https://0.0.0.0:2379 --listen-client-http-urls=https://0.0.0.0:2381 \
        --listen-peer-urls=https://0.0.0.0:2380 --metrics=extensive --listen-metrics-urls=https://0.0.0.0:9978 \
        || mv /etc/kubernetes/etcd-backup-dir/etcd-member.yaml /etc/kubernetes/manifests
    env: *env
    ports:
    - {containerPort: 2379, name: etcd, protocol: TCP}
    - {containerPort: 2381, name: etcd-http, protocol: TCP}
    - {containerPort: 2380, name: etcd-peer, protocol: TCP}
    - {containerPort: 9978, name: etcd-metrics, protocol: TCP}
    terminationMessagePolicy: FallbackToLogsOnError
    resources: {requests: {memory: 600Mi, cpu: 300m}}
    readinessProbe: {httpGet: {port: 9980, path: readyz, scheme: HTTPS}, timeoutSeconds: 30, periodSeconds: 1, failureThreshold: 3}
    livenessProbe: {httpGet: {port: 9980, path: healthz, scheme: HTTPS}, timeoutSeconds: 30, periodSeconds: 5, failureThreshold: 20}
    startupProbe: {httpGet: {port: 9980, path: readyz, scheme: HTTPS}, initialDelaySeconds: 30, timeoutSeconds: 30, periodSeconds: 5, failureThreshold: 30}
    securityContext: {privileged: true}
    volumeMounts: *mounts
  # That operator's etcd proxies metrics by itself. Others refuse to, with a certificate that has a common name.
  - name: etcd-metrics
    image: former-operator
    imagePullPolicy: IfNotPresent
    command: [/bin/sh, -c, "exec cluster-etcd-operator metrics --cert=/etc/kubernetes/static-pod-certs/secrets/etcd-all-certs/etcd-serving-metrics-NODE_NAME"]
    env: *env
    ports: [{containerPort: 9979, name: proxy-metrics, protocol: TCP}]
    terminationMessagePolicy: FallbackToLogsOnError
    resources: {requests: {memory: 200Mi, cpu: 40m}}
    securityContext: {privileged: true}
    volumeMounts: *mounts
  - name: etcd-readyz
    image: former-operator
    imagePullPolicy: IfNotPresent
    command: [/bin/sh, -c, "exec cluster-etcd-operator readyz --cert=/etc/kubernetes/static-pod-certs/secrets/etcd-all-certs/etcd-serving-NODE_NAME"]
    env: *env
    ports: [{containerPort: 9980, name: readyz, protocol: TCP}]
    terminationMessagePolicy: FallbackToLogsOnError
    resources: {requests: {memory: 50Mi, cpu: 10m}}
    securityContext: {privileged: true}
    volumeMounts: *mounts
  - name: etcd-rev
    image: former-operator
    imagePullPolicy: IfNotPresent
    command: [/bin/sh, -c, "exec cluster-etcd-operator rev"]
    env: *env
    terminationMessagePolicy: FallbackToLogsOnError
    resources: {requests: {memory: 50Mi, cpu: 10m}}
    securityContext: {privileged: true}
    volumeMounts: *mounts
  volumes:
  - {name: static-pod-dir, hostPath: {path: /etc/kubernetes/manifests}}
  - {name: resource-dir, hostPath: {path: /etc/kubernetes/static-pod-resources/etcd-pod-REVISION}}
  - {name: cert-dir, hostPath: {path: /etc/kubernetes/static-pod-resources/etcd-certs}}
  - {name: data-dir, hostPath: {path: /var/lib/etcd, type: ""}}
  - {name: log-dir, hostPath: {path: /var/log/etcd}}
  - {name: etcd-auto-backup-dir, hostPath: {path: /var/lib/etcd-auto-backup}}
