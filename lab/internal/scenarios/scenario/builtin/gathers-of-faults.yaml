name: gathers-of-faults
about: A must-gather is taken during each of ten faults, the mildest first; explain names that fault first, although the logs still show the earlier ones.
control-planes: 3
operator-pod: true
operator-on: master-0
short-lease: true
# So there is an API server to gather from while etcd has no quorum.
private-etcd: true
load: {clients: 4, writes: 200}
deadline: 18m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1 and count(revisions, .current == 1) == 3
    within: 2m
- wait: {until: 'operator("Available").status == "True" and operator("Degraded").status == "False"', within: 2m}
- run: {command: [lab-gather, take, healthy], within: 1m}
- run: {command: [sh, -c, 'oc-etcd explain --from-dir log/gathers/healthy -o json | grep -q "source.: .live"']}

- run:
    command:
    - bash
    - -c
    - |
      kubectl apply --server-side --subresource status -f - <<END
      apiVersion: operator.openshift.io/v1
      kind: Etcd
      metadata: {name: cluster}
      status:
        conditions:
        - {type: OtherDegraded, status: "True", reason: Test, message: broken, lastTransitionTime: "$$(date -u -d '1 hour ago' +%FT%TZ)"}
      END
- wait: {until: 'operator("Degraded").status == "True"', within: 1m}
- run: {command: [lab-gather, take, degraded], within: 1m}
- run:
    command:
    - bash
    - -c
    - |
      echo '{"apiVersion": "operator.openshift.io/v1", "kind": "Etcd", "metadata": {"name": "cluster"}}' | kubectl apply --server-side --subresource status -f -
- wait: {until: 'operator("Degraded").status == "False"', within: 30s}

- run:
    command:
    - bash
    - -c
    - |
      kubectl create -f - <<END
      {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "stale"},
       "status": {"addresses": $$(kubectl get node master-1 -o jsonpath='{.status.addresses}')}}
      END
- run: {command: [lab-gather, take, address-twice], within: 1m}
- delete: {object: {apiVersion: v1, kind: Node, name: stale}}

- stop-kubelet: {host: master-1}
- wait: {until: not node("master-1").ready, within: 1m}
- run: {command: [lab-gather, take, kubelet-stopped], within: 1m}
- start-kubelet: {host: master-1}
- wait: {until: 'node("master-1").ready and count(guards, .ready) == 3', within: 1m}
- run: {command: [lab-gather, take, repaired], within: 1m}

- run:
    command:
    - bash
    - -ec
    - |
      members=$$(etcdctl member list)
      ETCDCTL_ENDPOINTS=$$(cut -d, -f5 <<<"$$members" | paste -sd, | tr -d ' ')
      for round in 1 2 3 4; do
        for id in $$(cut -d, -f1 <<<"$$members"); do etcdctl move-leader "$$id"; sleep 1; done
      done
    within: 1m
- run: {command: [lab-gather, take, elections], within: 1m}

- kill-etcd: {host: master-2}
- wait: {until: not member("master-2").healthy, within: 20s}
- wait: {until: healthyVoters == 3, within: 1m}
- kill-etcd: {host: master-2}
- wait: {until: not member("master-2").healthy, within: 20s}
- wait: {until: healthyVoters == 3, within: 1m}
- kill-etcd: {host: master-2}
- wait: {until: not member("master-2").healthy, within: 20s}
- wait: {until: healthyVoters == 3 and budget.disruptionsAllowed == 1, within: 3m}
- run: {command: [lab-gather, take, crashes], within: 1m}

- partition-peers: {host: master-1}
- wait: {until: not member("master-1").healthy, within: 30s}
- sleep: {for: 10s}
- run: {command: [lab-gather, take, partitioned], within: 1m}
- heal-peers: {host: master-1}
- wait: {until: healthyVoters == 3 and budget.disruptionsAllowed == 1, within: 2m}

- terminate: {host: master-2}
- wait: {until: not node("master-2").ready, within: 1m}
- run: {command: [lab-gather, take, host-down], within: 1m}

- pause-etcd: {host: master-1}
- sleep: {for: 10s}
- run: {command: [lab-gather, take, quorum-lost], within: 1m}
- run: {command: [sh, -c, 'oc-etcd explain -o json | tee log/live-quorum-lost.json | grep -q ''"verdict": "Down"'''], within: 1m}
- resume-etcd: {host: master-1}

# The etcd resource allows no quota below 8 GiB, so the hosts get one of 64 MiB while they are off.
- terminate: {host: master-0}
- terminate: {host: master-1}
- run: {command: [sh, -c, 'sed -i s/8589934592/67108864/ hosts/*/root/etc/kubernetes/manifests/etcd-pod.yaml']}
- start: {host: master-0}
- start: {host: master-1}
- start: {host: master-2}
- wait: {until: 'healthyVoters == 3 and all(nodes, .ready) and budget.disruptionsAllowed == 1', within: 2m}
- run:
    command:
    - bash
    - -ec
    - |
      head -c 750000 /dev/urandom | base64 -w0 >megabyte
      below() { etcdctl endpoint status -w fields | awk -v size="$$1" '/"DBSize" / && $$3 > size {exit 1}'; }
      while below 58e6; do etcdctl put "filling/$$RANDOM" <megabyte; done
      while below 64e6; do head -c 200000 megabyte | etcdctl put "filling/$$RANDOM" && sleep 0.2; done
    within: 2m
- run: {command: [lab-gather, take, nearly-full], within: 1m}

- run: {command: [bash, -c, 'etcdctl put "filling/$$RANDOM" <megabyte 2>&1 | grep "database space exceeded"'], within: 1m}
- run: {command: [lab-gather, take, no-space], within: 1m}
- run:
    command:
    - bash
    - -ec
    - |
      etcdctl del --prefix filling/
      etcdctl compact --physical "$$(etcdctl get none -w json | grep -o '"revision":[0-9]*' | cut -d: -f2)" || true
      etcdctl defrag --cluster
      etcdctl alarm disarm
      etcdctl put small x
    within: 2m

# The verdict, the code of the first finding, and the members that it names.
- run:
    command:
    - bash
    - -c
    - |
      status=0
      while read -r gather want; do lab-gather expect "$$want" "$$gather" || status=1; done <<END
      healthy          Healthy
      degraded         AtRisk EtcdCondition
      address-twice    AtRisk DuplicateNodeAddress master-1,stale$$
      kubelet-stopped  AtRisk NodeNotReady master-1$$
      repaired         Healthy
      elections        AtRisk FrequentElections
      crashes          AtRisk Restarted master-2$$
      partitioned      AtRisk MemberDown master-1$$
      host-down        AtRisk MemberDown master-2$$
      quorum-lost      Down QuorumLost
      nearly-full      AtRisk DatabaseNearlyFull
      no-space         Down AlarmRaised
      END
      exit $$status
    within: 1m
