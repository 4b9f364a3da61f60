name: remedies
about: For each fault of Nodes, pods and links, explain has a finding; its commands run as they are printed, and it goes once the remedy is followed. It needs prometheus.
control-planes: 3
operator-pod: true
operator-on: master-0
load: {clients: 4, writes: 200}
max-write-gap: 10s
min-voters: 2
deadline: 25m
always:
- name: one member is away at a time
  that: healthyVoters >= 2
  grace: 5s
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 3m
- run: {command: [lab-gather, healthy], within: 3m}

- stop-kubelet: {host: master-1}
- run: {command: [lab-gather, follow, NodeNotReady], within: 2m}
- start-kubelet: {host: master-1}
- run: {command: [lab-gather, healthy], within: 3m}

- run:
    command:
    - bash
    - -ec
    - |
      kubectl create -f - <<END
      {apiVersion: v1, kind: Node, metadata: {name: stale}, status: {addresses: $$(kubectl get node master-1 -o jsonpath='{.status.addresses}')}}
      END
- run: {command: [lab-gather, follow, DuplicateNodeAddress], within: 2m}
- delete: {object: {apiVersion: v1, kind: Node, name: stale}}
- run: {command: [lab-gather, healthy], within: 3m}

- create:
    object: {apiVersion: v1, kind: Node, metadata: {name: worker, labels: {node-role.kubernetes.io/master: "", node-role.kubernetes.io/worker: ""}}}
- run: {command: [lab-gather, follow, TooManyControlPlaneNodes], within: 2m}
- run: {command: [kubectl, label, node, worker, node-role.kubernetes.io/master-]}
- run: {command: [lab-gather, healthy], within: 3m}

- delete: {object: {apiVersion: v1, kind: Node, name: master-1}}
- run: {command: [lab-gather, follow, MemberWithoutNode], within: 2m}
- stop-kubelet: {host: master-1}
- start-kubelet: {host: master-1}
- run: {command: [lab-gather, healthy], within: 3m}

- cut-link: {host: master-1, peer: master-2}
- run: {command: [lab-gather, follow, PeerLinkBroken], within: 2m}
- run: {command: [lab-gather, follow, AlertFiring, alert], within: 2m}
- heal-link: {host: master-1, peer: master-2}
- run: {command: [lab-gather, gone, AlertFiring, no-alert], within: 3m}
- run: {command: [lab-gather, healthy], within: 3m}

- run:
    command:
    - bash
    - -ec
    - |
      kubectl apply --server-side --subresource status -f - <<END
      {apiVersion: operator.openshift.io/v1, kind: Etcd, metadata: {name: cluster}, status: {conditions: [
        {type: OtherDegraded, status: "True", reason: Test, message: broken, lastTransitionTime: "$$(date -u -d '1 hour ago' +%FT%TZ)"}]}}
      END
- run: {command: [lab-gather, follow, EtcdCondition], within: 2m}
# The ClusterOperator's copy has a finding of its own only where the etcd resource is not read.
- run:
    command:
    - bash
    - -ec
    - |
      oc get co etcd -o yaml | oc etcd explain --from-dir - -o json |
        jq -er 'first(.diagnosis.findings[] | select(.code == "ClusterOperatorCondition")).remedy | split("`")[1]' >remedy
      bash remedy >>log/remedies.txt
    within: 2m
- run:
    command: [bash, -c, 'kubectl get etcd cluster -o json | jq ''del(.status.conditions[] | select(.type == "OtherDegraded"))'' | kubectl replace --subresource=status -f -']
- run: {command: [lab-gather, healthy], within: 3m}

- terminate: {host: master-2}
- run: {command: [sh, -c, "cp hosts/master-2/root/etc/kubernetes/manifests/etcd-pod.yaml manifest && sed -i '0,/image: etcd/s//image: missing/' hosts/master-2/root/etc/kubernetes/manifests/etcd-pod.yaml"]}
- start: {host: master-2}
- run: {command: [lab-gather, follow, ContainerWaiting], within: 2m}
- terminate: {host: master-2}
- run: {command: [sh, -c, "sed 's/sleep infinity/exit 1; true/' manifest >hosts/master-2/root/etc/kubernetes/manifests/etcd-pod.yaml"]}
- start: {host: master-2}
- run: {command: [lab-gather, follow, CrashLoop], within: 3m}
- terminate: {host: master-2}
- run: {command: [sh, -c, "cp manifest hosts/master-2/root/etc/kubernetes/manifests/etcd-pod.yaml"]}
- start: {host: master-2}
- run: {command: [lab-gather, healthy], within: 3m}

- operator: {do: stop}
- run:
    command: [sh, -c, 'etcdctl member remove "$$(etcdctl member list | grep master-2 | cut -d, -f1)"']
    within: 1m
- run: {command: [lab-gather, follow, TooFewMembers], within: 2m}
- operator: {do: start}
- run: {command: [lab-gather, healthy], within: 3m}
