apiVersion: apps/v1
kind: Deployment
metadata:
  name: etcd-operator
  namespace: openshift-etcd-operator
  annotations:
    include.release.openshift.io/self-managed-high-availability: "true"
    include.release.openshift.io/single-node-developer: "true"
  labels:
    app: etcd-operator
spec:
  replicas: 1
  # The old pod is deleted first, and not waited for: its host may be dead.
  strategy:
    type: RollingUpdate
    rollingUpdate: {maxSurge: 0, maxUnavailable: 1}
  selector:
    matchLabels:
      app: etcd-operator
  template:
    metadata:
      name: etcd-operator
      annotations:
        target.workload.openshift.io/management: '{"effect": "PreferredDuringScheduling"}'
      labels:
        app: etcd-operator
    spec:
      serviceAccountName: etcd-operator
      priorityClassName: system-cluster-critical
      nodeSelector:
        node-role.kubernetes.io/master: ""
      # The pod has a key to etcd, and a worker can have that label by mistake. In a compact cluster every master is a worker too.
      affinity:
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            preference:
              matchExpressions:
              - {key: node-role.kubernetes.io/worker, operator: DoesNotExist}
      tolerations:
      - key: node-role.kubernetes.io/master
        operator: Exists
        effect: NoSchedule
      # A node that is gone takes the operator with it while it is needed most.
      - key: node.kubernetes.io/unreachable
        operator: Exists
        effect: NoExecute
        tolerationSeconds: 10
      - key: node.kubernetes.io/not-ready
        operator: Exists
        effect: NoExecute
        tolerationSeconds: 10
      # Longer than the controllers get to end.
      terminationGracePeriodSeconds: 35
      hostUsers: false
      securityContext:
        runAsNonRoot: true
        # At run level 0 no security context constraint chooses one, and the image names none.
        runAsUser: 65532
        seccompProfile:
          type: RuntimeDefault
      containers:
      - name: etcd-operator
        image: etcd-operator:0.0.1-snapshot
        imagePullPolicy: IfNotPresent
        command: [cluster-etcd-operator, operator]
        args:
        - --config=/var/run/configmaps/config/config.yaml
        env:
        - name: IMAGE
          value: etcd:0.0.1-snapshot
        - name: OPERATOR_IMAGE
          value: etcd-operator:0.0.1-snapshot
        - name: OPERATOR_IMAGE_VERSION
          value: 0.0.1-snapshot
        - name: OPERAND_IMAGE_VERSION
          value: 0.0.1-snapshot
        - name: RELEASE_VERSION
          value: 0.0.1-snapshot
        # For must-gather, at 127.0.0.1:6060.
        - name: OPENSHIFT_PROFILE
          value: web
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        ports:
        - name: metrics
          containerPort: 8443
          protocol: TCP
        resources:
          requests:
            cpu: 10m
            memory: 50Mi
        livenessProbe:
          httpGet: {scheme: HTTPS, port: 8443, path: healthz}
          initialDelaySeconds: 30
          timeoutSeconds: 10
        readinessProbe:
          httpGet: {scheme: HTTPS, port: 8443, path: healthz}
          initialDelaySeconds: 5
          timeoutSeconds: 10
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop: [ALL]
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - {name: config, mountPath: /var/run/configmaps/config, readOnly: true}
        - {name: etcd-ca, mountPath: /var/run/configmaps/etcd-ca, readOnly: true}
        - {name: etcd-client, mountPath: /var/run/secrets/etcd-client, readOnly: true}
        - {name: serving-cert, mountPath: /var/run/secrets/serving-cert, readOnly: true}
        # For a certificate of its own until the service has one.
        - {name: tmp, mountPath: /tmp}
      volumes:
      - name: config
        configMap:
          name: etcd-operator-config
      - name: etcd-ca
        configMap:
          name: etcd-ca-bundle
          optional: true
      - name: etcd-client
        secret:
          secretName: etcd-client
          optional: true
      - name: serving-cert
        secret:
          secretName: etcd-operator-serving-cert
          optional: true
      - name: tmp
        emptyDir:
          sizeLimit: 16Mi
