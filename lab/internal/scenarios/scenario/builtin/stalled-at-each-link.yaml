name: stalled-at-each-link
about: A replacement and a drain stall at one link after the other; the first line of explain names it, live and from a gather, and so does replace.
control-planes: 3
operator-pod: true
operator-on: master-2
load: {clients: 4, writes: 200}
min-voters: 2
gone: [master-0]
deadline: 20m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 3m
- run:
    command:
    - bash
    - -ec
    - |
      kubectl apply -f - <<END
      apiVersion: v1
      kind: List
      items:
      - apiVersion: v1
        kind: Pod
        metadata: {name: db, namespace: default, labels: {app: db}}
        spec:
          nodeName: master-0
          hostNetwork: true
          terminationGracePeriodSeconds: 1
          containers: [{name: db, image: operator, command: [sleep, infinity]}]
      - apiVersion: policy/v1
        kind: PodDisruptionBudget
        metadata: {name: db, namespace: default}
        spec: {minAvailable: 1, selector: {matchLabels: {app: db}}}
      END
- edit:
    object: {apiVersion: machine.openshift.io/v1beta1, kind: Machine, namespace: openshift-machine-api, name: master-0}
    json:
    - {op: add, path: /spec/lifecycleHooks/preDrain/0, value: {name: storage, owner: somebody}}
    - {op: add, path: /spec/lifecycleHooks/preTerminate, value: [{name: backup, owner: somebody}]}
    - {op: add, path: /metadata/finalizers/-, value: example.com/inventory}

- delete: {machine: master-0}
- run: {command: [lab-gather, says, 'master-0 Deleting.* -> no replacement exists'], within: 2m}

# The Machine API makes no instance for a Machine without the cluster's label.
- hold-boot: {host: master-3}
- create:
    object:
      apiVersion: machine.openshift.io/v1beta1
      kind: Machine
      metadata:
        name: master-3
        namespace: openshift-machine-api
        labels: {machine.openshift.io/cluster-api-machine-role: master, machine.openshift.io/cluster-api-machine-type: master, machine.openshift.io/zone: zone-0}
      spec: {providerSpec: {value: {apiVersion: lab/v1, kind: HostSpec}}}
- run: {command: [lab-gather, says, 'replacement master-3 has no instance: ".*label'], within: 1m}
- run: {command: [sh, -c, 'timeout 8 oc-etcd replace master-0 2>&1 | tee log/replace.txt | grep "Deleting.* -> replacement master-3 has no instance"'], within: 1m}
- edit:
    object: {apiVersion: machine.openshift.io/v1beta1, kind: Machine, namespace: openshift-machine-api, name: master-3}
    merge: {metadata: {labels: {machine.openshift.io/cluster-api-cluster: lab}}}
- run: {command: [lab-gather, says, 'replacement master-3 has no Node(;|$$)'], within: 1m}

# The lab's kubelets request no certificate, so this step does.
- run:
    command:
    - bash
    - -ec
    - |
      pem=$$(openssl req -new -newkey ed25519 -nodes -keyout /dev/null -subj /O=system:nodes/CN=system:node:master-3 | base64 -w0)
      echo "{apiVersion: certificates.k8s.io/v1, kind: CertificateSigningRequest, metadata: {name: csr-1},
        spec: {request: $$pem, signerName: kubernetes.io/kube-apiserver-client-kubelet, usages: [client auth]}}" | kubectl create -f -
- run: {command: [lab-gather, says, '-> CSR csr-1 of master-3 is pending'], within: 1m}
- run: {command: [kubectl, certificate, approve, csr-1]}

# A directory is where the installer puts the manifest, and the Machine cannot be protected by the hook.
- run: {command: [mkdir, -p, hosts/master-3/root/etc/kubernetes/manifests/etcd-pod.yaml/obstacle]}
- edit:
    object: {apiVersion: machine.openshift.io/v1beta1, kind: Machine, namespace: openshift-machine-api, name: master-3}
    merge: {metadata: {annotations: {machine.openshift.io/exclude-node-draining: ""}}}
- start: {host: master-3}
- run: {command: [lab-gather, says, 'its installer: ".*(manifest|etcd-pod.yaml)'], within: 3m}
- run: {command: [rm, -r, hosts/master-3/root/etc/kubernetes/manifests/etcd-pod.yaml]}
- run: {command: [lab-gather, says, 'master-0 Deleting.* the operator: ".*the deletion hook'], within: 3m}
- edit:
    object: {apiVersion: machine.openshift.io/v1beta1, kind: Machine, namespace: openshift-machine-api, name: master-3}
    merge: {metadata: {annotations: {machine.openshift.io/exclude-node-draining: null}}}

- wait: {until: 'machine("master-0").hooks == ["storage"]', within: 4m}
- run: {command: [lab-gather, says, '-> preDrain hook storage of somebody holds it'], within: 1m}
- cordon: {node: master-1}
- edit:
    object: {apiVersion: machine.openshift.io/v1beta1, kind: Machine, namespace: openshift-machine-api, name: master-0}
    merge: {spec: {lifecycleHooks: {preDrain: null}}}
- run: {command: [lab-gather, says, 'master-0 Deleting.* -> .*node master-1 cordoned'], within: 1m}
- uncordon: {node: master-1}
- wait: {until: node("master-0").cordoned, within: 1m}
- run: {command: [lab-gather, says, '-> drain waits for pod default/db'], within: 2m}
- delete: {object: {apiVersion: policy/v1, kind: PodDisruptionBudget, namespace: default, name: db}}
- run: {command: [lab-gather, says, '-> preTerminate hook backup of somebody holds it'], within: 2m}
- edit:
    object: {apiVersion: machine.openshift.io/v1beta1, kind: Machine, namespace: openshift-machine-api, name: master-0}
    merge: {spec: {lifecycleHooks: null}}
- run: {command: [lab-gather, says, '-> finalizer example.com/inventory holds it'], within: 1m}
- edit:
    object: {apiVersion: machine.openshift.io/v1beta1, kind: Machine, namespace: openshift-machine-api, name: master-0}
    merge: {metadata: {finalizers: null}}

# A member that is down is overdue at once, so its chain is the first line. That of the drain does not fit on the screen.
- pause-etcd: {host: master-1}
- stop-kubelet: {host: master-1}
- cordon: {node: master-3}
- run: {command: [lab-gather, says, 'member master-1 is down.* -> its Node is NotReady: "Kubelet stopped'], within: 2m}
- run:
    command: [sh, -c, 'oc-etcd explain --details | tr -s " \n" " " | grep "master-3 cordoned[^>]*> etcd.s guard budget blocks the drain -> member master-1 is down"']
    within: 1m
- uncordon: {node: master-3}
- resume-etcd: {host: master-1}
- start-kubelet: {host: master-1}
