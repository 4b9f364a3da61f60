# One of these runs on each control-plane node that hosts a voter. It is Ready
# while that member can carry the quorum, so that the disruption budget over the
# guards is a budget over etcd members. Placeholders: see bindata/doc.go.
apiVersion: v1
kind: Pod
metadata:
  name: GUARD_NAME
  namespace: openshift-etcd
  labels:
    app: guard
  annotations:
    target.workload.openshift.io/management: '{"effect": "PreferredDuringScheduling"}'
spec:
  # Set directly: a scheduler would wait for capacity, and could choose another
  # node than the one whose member the guard stands for.
  nodeName: NODE_NAME
  hostname: GUARD_HOSTNAME
  hostNetwork: false
  priorityClassName: system-cluster-critical
  terminationGracePeriodSeconds: 3
  # No effect, no key, no time: every taint, for ever. A guard that a taint
  # evicts would let a drain pass.
  tolerations:
  - operator: Exists
  # OpenShift's tests forbid the default account. This one exists under the stock
  # operator and every earlier release too, so a new image alone is enough.
  serviceAccountName: installer-sa
  automountServiceAccountToken: false
  enableServiceLinks: false
  securityContext:
    runAsNonRoot: true
    runAsUser: 65532
    runAsGroup: 65532
    seccompProfile:
      type: RuntimeDefault
  containers:
  - name: guard
    image: GUARD_IMAGE
    imagePullPolicy: IfNotPresent
    # A shell as the first process ignores SIGTERM unless it traps it, and reads
    # the trap only between commands, hence the wait.
    command:
    - /bin/bash
    - -c
    - trap 'exit 0' TERM; sleep infinity & wait
    # The host delays its answer until etcd is ready, so no probe fails while a learner
    # catches up. The kubelet then runs the readiness probe at once, and not up to a
    # period later. A learner's promotion waits for that result.
    startupProbe:
      httpGet:
        scheme: HTTPS
        host: NODE_ADDRESS
        port: 9980
        path: /readyz?carries=true&wait=true
      periodSeconds: 1
      timeoutSeconds: 3600
      # A restart of this container would cure nothing.
      failureThreshold: 1000000
    readinessProbe:
      httpGet:
        scheme: HTTPS
        host: NODE_ADDRESS
        port: 9980
        path: /readyz?carries=true
      # The host takes 7 s to find that its member cannot serve. Together that stays below 20 s.
      periodSeconds: 2
      timeoutSeconds: 5
      successThreshold: 1
      failureThreshold: 3
    resources:
      requests:
        cpu: 10m
        memory: 5Mi
    terminationMessagePolicy: FallbackToLogsOnError
    securityContext:
      allowPrivilegeEscalation: false
      privileged: false
      readOnlyRootFilesystem: true
      capabilities:
        drop:
        - ALL
