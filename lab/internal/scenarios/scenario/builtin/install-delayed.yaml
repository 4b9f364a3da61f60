name: install-delayed
about: A cluster is installed on three computers; the bootstrap host is removed when two nodes vote, and comes back as the third node, with the same address.
control-planes: 3
operator-pod: true
bootstrap: true
delayed: true
user-provisioned: true
load: {clients: 6, writes: 240}
max-write-gap: 10s
min-voters: 2
deadline: 10m
always:
- name: the operator is never Degraded
  that: operator("Degraded").status != "True"
steps:
- wait: {until: 'member("master-0").voter and member("master-1").voter', within: 4m}
- wait: {until: 'not hostsMember("etcd-bootstrap")', within: 1m}
- wait: {until: 'member("master-2").voter and healthyVoters == 3', within: 3m}
finally:
- revision == 1 and len(endpoints) == 3
