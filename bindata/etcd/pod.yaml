# etcd's static pod, with the same bytes for every node and every set of members. Name and addresses come from the
# downward API. What else is particular to a node is found there when the container starts. A static pod passes no
# admission, so its priority is written as a number too. Placeholders: see bindata/doc.go.
apiVersion: v1
kind: Pod
metadata:
  name: etcd
  namespace: openshift-etcd
  labels:
    app: etcd
    k8s-app: etcd
    etcd: "true"
    revision: REVISION
  annotations:
    kubectl.kubernetes.io/default-container: etcd
    target.workload.openshift.io/management: '{"effect": "PreferredDuringScheduling"}'
spec:
  hostNetwork: true
  priority: 2000001000
  priorityClassName: system-node-critical
  tolerations:
  - operator: Exists
  enableServiceLinks: false
  # Container etcd's hook takes up to 10 s of it.
  terminationGracePeriodSeconds: 40
  containers:
  # It stands first, since must-gather and the operator's own version take the first container. `oc rsh` follows the annotation.
  - name: etcdctl
    image: ETCD_IMAGE
    imagePullPolicy: IfNotPresent
    # A shell as the first process ignores SIGTERM unless it traps it, and reads the trap only between commands.
    command: [/bin/bash, -c, "trap 'exit 0' TERM; sleep infinity & wait"]
    env:
    - &node
      name: NODE_NAME
      valueFrom: {fieldRef: {fieldPath: spec.nodeName}}
    # The etcdctl in the first folder knows the present members, unless somebody names endpoints.
    - &path {name: PATH, value: "/etc/kubernetes/etcd-host/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"}
    - &cacert {name: ETCDCTL_CACERT, value: /etc/kubernetes/static-pod-resources/configmaps/etcd-all-bundles/server-ca-bundle.crt}
    - &cert {name: ETCDCTL_CERT, value: /etc/kubernetes/static-pod-certs/secrets/etcd-all-certs/etcd-peer-$(NODE_NAME).crt}
    - &key {name: ETCDCTL_KEY, value: /etc/kubernetes/static-pod-certs/secrets/etcd-all-certs/etcd-peer-$(NODE_NAME).key}
    resources: {requests: {cpu: 5m, memory: 20Mi}}
    terminationMessagePolicy: FallbackToLogsOnError
    # People write to /tmp.
    securityContext: &writer
      # The ordinary type of containers may not read /etc/kubernetes of the host, nor run a program from there. This type may
      # run one, but not as a container's entry point, so every command begins with the image's shell.
      seLinuxOptions: {type: spc_t}
      runAsUser: 0
      allowPrivilegeEscalation: false
      capabilities: {drop: [ALL]}
    volumeMounts:
    - &resources {name: resources, mountPath: /etc/kubernetes/static-pod-resources, readOnly: true}
    - &certs {name: certs, mountPath: /etc/kubernetes/static-pod-certs, readOnly: true}
    - {name: host, mountPath: /etc/kubernetes/etcd-host, readOnly: true}
  - name: etcd
    image: ETCD_IMAGE
    imagePullPolicy: IfNotPresent
    # etcd-member removes start-pending when it starts etcd, or decides not to. If the file is still there, and this build has
    # never started etcd on this host, the previous build gets one attempt (rule R13.11).
    # The host's directory in PATH is for `oc rsh`. It also holds the etcd that ran last, which must not hide the image's.
    command:
    - /bin/bash
    - -c
    - |
      host=${0%/bin/*}
      PATH=${PATH#"$host/bin:"}
      if [[ -e $host/start-pending && -x $0.previous ]] && ! sha256sum <"$0" | grep -qsFf "$host/started-by"; then
        echo "etcd-member failed before it could start etcd; using the previous build" >&2
        rm -f "$host/start-pending"
        exec "$0.previous" "$@"
      fi
      : >"$host/start-pending"
      exec "$0" "$@"
    - /etc/kubernetes/etcd-host/bin/etcd-member
    - start
    args:
    - --name=$(NODE_NAME)
    - --address=$(NODE_ADDRESSES)
    - --family=ADDRESS_FAMILY
    - --host-dir=/etc/kubernetes/etcd-host
    - --cacert=/etc/kubernetes/static-pod-resources/configmaps/etcd-all-bundles/server-ca-bundle.crt
    - --cert=/etc/kubernetes/static-pod-certs/secrets/etcd-all-certs/etcd-peer-$(NODE_NAME).crt
    - --key=/etc/kubernetes/static-pod-certs/secrets/etcd-all-certs/etcd-peer-$(NODE_NAME).key
    - --
    - etcd
    - --logger=zap
    - --log-level=LOG_LEVEL
    - --feature-gates=InitialCorruptCheck=true
    - --metrics=extensive
    - --listen-client-urls=https://0.0.0.0:2379
    - --listen-peer-urls=https://0.0.0.0:2380
    # The second one is for probes and helpers on this host, which have no client certificate.
    - --listen-metrics-urls=https://0.0.0.0:9978,http://127.0.0.1:9977
    - --client-cert-auth=true
    - --trusted-ca-file=/etc/kubernetes/static-pod-resources/configmaps/etcd-all-bundles/server-ca-bundle.crt
    - --cert-file=/etc/kubernetes/static-pod-certs/secrets/etcd-all-certs/etcd-serving-$(NODE_NAME).crt
    - --key-file=/etc/kubernetes/static-pod-certs/secrets/etcd-all-certs/etcd-serving-$(NODE_NAME).key
    - --peer-client-cert-auth=true
    - --peer-trusted-ca-file=/etc/kubernetes/static-pod-resources/configmaps/etcd-all-bundles/server-ca-bundle.crt
    - --peer-cert-file=/etc/kubernetes/static-pod-certs/secrets/etcd-all-certs/etcd-peer-$(NODE_NAME).crt
    - --peer-key-file=/etc/kubernetes/static-pod-certs/secrets/etcd-all-certs/etcd-peer-$(NODE_NAME).key
    # The operator appends what people can set.
    env:
    - *node
    # OpenShift's repair procedures run etcdctl in the default container.
    - *path
    - *cacert
    - *cert
    - *key
    - name: NODE_ADDRESSES
      valueFrom: {fieldRef: {fieldPath: status.hostIPs}}
    - {name: ETCD_STATIC_POD_VERSION, value: REVISION}
    # The same on every member and in every revision: a member checks it when it applies a change, so that members with
    # different values would end up with different member lists (rule R5.6).
    - {name: ETCD_MAX_LEARNERS, value: "8"}
    # A member that falls further behind gets the whole database again. etcd's 5,000 last 21 s at 240 writes/s, less than a
    # restart with some gigabytes, or a snapshot on a slow link. Every member keeps these entries in memory; etcd 3.5 kept up
    # to twice as many.
    - {name: ETCD_SNAPSHOT_CATCHUP_ENTRIES, value: "50000"}
    # A compaction reads the whole database, and requests wait for each batch. etcd's 1,000 revisions take most of a second
    # if they come from the disk.
    - {name: ETCD_COMPACTION_BATCH_LIMIT, value: "200"}
    # API servers serve consistent reads from their caches only if etcd tells them often how far they are.
    - {name: ETCD_WATCH_PROGRESS_NOTIFY_INTERVAL, value: 5s}
    # Both as with the stock operator: OpenShift's tests count these warnings, and support asks for profiles.
    - {name: ETCD_WARNING_APPLY_DURATION, value: 200ms}
    - {name: ETCD_ENABLE_PPROF, value: "true"}
    # A kubelet takes 10 s and more until it starts the pod that replaces this one. etcd serves for most of that time. Hooks
    # get variables from a shell only.
    lifecycle:
      preStop:
        exec:
          command:
          - /bin/bash
          - -c
          - >-
            exec /etc/kubernetes/etcd-host/bin/etcd-member leave
            --cacert=/etc/kubernetes/static-pod-resources/configmaps/etcd-all-bundles/server-ca-bundle.crt
            --cert="/etc/kubernetes/static-pod-certs/secrets/etcd-all-certs/etcd-peer-$NODE_NAME.crt"
            --key="/etc/kubernetes/static-pod-certs/secrets/etcd-all-certs/etcd-peer-$NODE_NAME.key"
    ports:
    - {name: etcd, containerPort: 2379, hostPort: 2379, protocol: TCP}
    - {name: etcd-peer, containerPort: 2380, hostPort: 2380, protocol: TCP}
    - {name: etcd-metrics, containerPort: 9978, hostPort: 9978, protocol: TCP}
    resources: {requests: {cpu: 300m, memory: 600Mi}}
    terminationMessagePolicy: FallbackToLogsOnError
    # `start` delays its answer until it starts etcd, so a host that waits is unready without a failed probe, each of which would
    # be an event. etcd itself answers at once, and so does an earlier `start`. Failures get as long as those of the liveness probe.
    startupProbe:
      httpGet: {host: 127.0.0.1, port: 9977, path: "/livez?exclude=serializable_read&wait=true"}
      periodSeconds: 2
      timeoutSeconds: 86400
      failureThreshold: 450
    # Neither of these asks for quorum.
    readinessProbe:
      httpGet: {host: 127.0.0.1, port: 9977, path: "/readyz?exclude=linearizable_read&exclude=non_learner"}
      periodSeconds: 2
      timeoutSeconds: 5
      failureThreshold: 3
    # etcd answers nothing while it reads or defragments a large database. To kill it then would make it begin again.
    livenessProbe:
      httpGet: {host: 127.0.0.1, port: 9977, path: /livez}
      periodSeconds: 10
      timeoutSeconds: 10
      failureThreshold: 90
    # `oc rsh` enters it, and people write to /tmp. That cannot be an emptyDir: see the volumes.
    securityContext:
      seLinuxOptions: {type: spc_t}
      runAsUser: 0
      allowPrivilegeEscalation: false
      capabilities: {drop: [ALL], add: [SYS_NICE]}
    volumeMounts:
    - *resources
    - *certs
    - &host {name: host, mountPath: /etc/kubernetes/etcd-host}
    # Root runs these binaries on the host, so no container that answers the network may write them.
    - &bin {name: bin, mountPath: /etc/kubernetes/etcd-host/bin, readOnly: true}
    - {name: manifests, mountPath: /etc/kubernetes/manifests, readOnly: true}
    - &data {name: data, mountPath: /var/lib/etcd}
  - name: etcd-metrics
    image: ETCD_IMAGE
    imagePullPolicy: IfNotPresent
    command: [/bin/bash, -c, &exec 'exec "$0" "$@"', /etc/kubernetes/etcd-host/bin/etcd-member, metrics]
    args:
    - --cacert=/etc/kubernetes/static-pod-resources/configmaps/etcd-all-bundles/metrics-ca-bundle.crt
    - --cert=/etc/kubernetes/static-pod-certs/secrets/etcd-all-certs/etcd-serving-metrics-$(NODE_NAME).crt
    - --key=/etc/kubernetes/static-pod-certs/secrets/etcd-all-certs/etcd-serving-metrics-$(NODE_NAME).key
    - --tls-min-version=TLS_MIN_VERSION
    - --cipher-suites=CIPHER_SUITES
    env: [*node, {name: ALIVE_FILE, value: /dev/shm/etcd-metrics-alive}]
    ports:
    - {name: proxy-metrics, containerPort: 9979, hostPort: 9979, protocol: TCP}
    # The probes of the helpers do not ask etcd. A process that hangs does not act on SIGTERM either.
    livenessProbe:
      exec: {command: [rm, /dev/shm/etcd-metrics-alive]}
      initialDelaySeconds: 10
      periodSeconds: 20
      timeoutSeconds: 10
      failureThreshold: 2
      terminationGracePeriodSeconds: 2
    resources: {requests: {cpu: 5m, memory: 20Mi}}
    terminationMessagePolicy: FallbackToLogsOnError
    securityContext: &reader {<<: *writer, readOnlyRootFilesystem: true}
    volumeMounts:
    - *resources
    - *certs
    - {name: host, mountPath: /etc/kubernetes/etcd-host, readOnly: true}
    - &status {name: backup-status, mountPath: /var/lib/etcd-backup-status, readOnly: true}
  - name: etcd-readyz
    image: ETCD_IMAGE
    imagePullPolicy: IfNotPresent
    command: [/bin/bash, -c, *exec, /etc/kubernetes/etcd-host/bin/etcd-member, health]
    args:
    - --host-dir=/etc/kubernetes/etcd-host
    - --cacert=/etc/kubernetes/static-pod-resources/configmaps/etcd-all-bundles/server-ca-bundle.crt
    - --cert=/etc/kubernetes/static-pod-certs/secrets/etcd-all-certs/etcd-serving-$(NODE_NAME).crt
    - --key=/etc/kubernetes/static-pod-certs/secrets/etcd-all-certs/etcd-serving-$(NODE_NAME).key
    - --tls-min-version=TLS_MIN_VERSION
    - --cipher-suites=CIPHER_SUITES
    env: [*node]
    ports:
    - {name: readyz, containerPort: 9980, hostPort: 9980, protocol: TCP}
    livenessProbe:
      httpGet: {scheme: HTTPS, host: 127.0.0.1, port: 9980, path: /livez}
      initialDelaySeconds: 10
      periodSeconds: 10
      timeoutSeconds: 10
      failureThreshold: 3
      terminationGracePeriodSeconds: 2
    resources: {requests: {cpu: 10m, memory: 30Mi}}
    terminationMessagePolicy: FallbackToLogsOnError
    securityContext: *reader
    volumeMounts: [*resources, *certs, *host, *bin, *data, *status]
  # It is a container of its own, so that a disk that hangs holds up no answer to a probe. It sees the files of static pods where
  # the host has them: a person runs the same program there.
  - name: etcd-backup
    image: ETCD_IMAGE
    imagePullPolicy: IfNotPresent
    command: [/bin/bash, -c, *exec, /etc/kubernetes/static-pod-resources/etcd-host/bin/etcd-member, backup, --hourly, /var/lib/etcd-auto-backup]
    env: [{name: ALIVE_FILE, value: /dev/shm/etcd-backup-alive}]
    # A restart costs the backup that is being taken, so it gets longer.
    livenessProbe:
      exec: {command: [rm, /dev/shm/etcd-backup-alive]}
      initialDelaySeconds: 10
      periodSeconds: 20
      timeoutSeconds: 10
      failureThreshold: 3
      terminationGracePeriodSeconds: 2
    resources: {requests: {cpu: 5m, memory: 30Mi}}
    terminationMessagePolicy: FallbackToLogsOnError
    securityContext: *reader
    volumeMounts:
    - {name: static-pods, mountPath: /etc/kubernetes/static-pod-resources, readOnly: true}
    # It copies etcd and etcdutl there, for a restore.
    - {name: bin, mountPath: /etc/kubernetes/static-pod-resources/etcd-host/bin}
    - {name: manifests, mountPath: /etc/kubernetes/manifests, readOnly: true}
    # It checks the free space before a defragmentation.
    - {name: data, mountPath: /var/lib/etcd, readOnly: true}
    - {name: backups, mountPath: /var/lib/etcd-auto-backup}
    - {name: backup-status, mountPath: /var/lib/etcd-backup-status}
  # Only folders of the host: after a power cut the kubelet asks the API server about other volumes before it starts the pod,
  # and the API server may be waiting for this etcd.
  volumes:
  - {name: resources, hostPath: {path: /etc/kubernetes/static-pod-resources/etcd-pod-REVISION, type: Directory}}
  - {name: certs, hostPath: {path: /etc/kubernetes/static-pod-resources/etcd-certs, type: Directory}}
  - {name: host, hostPath: {path: /etc/kubernetes/static-pod-resources/etcd-host, type: Directory}}
  - {name: bin, hostPath: {path: /etc/kubernetes/static-pod-resources/etcd-host/bin, type: Directory}}
  - {name: static-pods, hostPath: {path: /etc/kubernetes/static-pod-resources, type: Directory}}
  - {name: manifests, hostPath: {path: /etc/kubernetes/manifests, type: Directory}}
  - {name: data, hostPath: {path: /var/lib/etcd, type: DirectoryOrCreate}}
  - {name: backups, hostPath: {path: /var/lib/etcd-auto-backup, type: DirectoryOrCreate}}
  - {name: backup-status, hostPath: {path: /var/lib/etcd-backup-status, type: DirectoryOrCreate}}
