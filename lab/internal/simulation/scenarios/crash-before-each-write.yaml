name: crash-before-each-write
about: The operator crashes before each write of a replacement, and the removal of a dead voter. Its successors finish both.
control-planes: 3
operator-pod: true
load: {clients: 2, writes: 12}
max-write-gap: 15s
min-voters: 2
gone: [master-0, master-1]
deadline: 15m
steps:
- wait: {until: 'healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked)', within: 3m}
- move-leader: {member: master-0}
- delete: {machine: master-0}
- create: {machine: master-3, like: master-0}
- intercept: {request: 'patch machines.*master-3'}
- operator: {do: kill}
- deliver: {lose: true}
- intercept: {request: 'create pods.*installer-1-master-3'}
- operator: {do: kill}
- deliver: {lose: true}
- intercept: {request: 'etcd add'}
- operator: {do: kill}
- deliver: {lose: true}
# Another pod starts without the kubelet's back-off.
- operator: {do: stop}
- operator: {do: start}
- intercept: {request: 'etcd promote'}
- operator: {do: kill}
- deliver: {lose: true}
- intercept: {request: 'etcd move-leader'}
- operator: {do: kill}
- deliver: {lose: true}
- intercept: {request: 'update configmaps.*endpoints'}
- operator: {do: kill}
- deliver: {lose: true}
- intercept: {request: 'etcd remove'}
- operator: {do: kill}
- deliver: {lose: true}
- intercept: {request: 'patch machines.*master-0'}
- operator: {do: kill}
- deliver: {lose: true}
- wait: {until: 'not machine("master-0").exists and healthyVoters == 3', within: 3m}
- operator: {do: stop}
- destroy: {host: master-1}
- delete: {machine: master-1}
- delete: {object: {apiVersion: v1, kind: Node, name: master-1}}
- operator: {do: start}
- intercept: {request: 'etcd remove', within: 3m}
- operator: {do: kill}
- deliver: {lose: true}
- create: {machine: master-4, like: master-1}
- wait: {until: 'not machine("master-1").exists and healthyVoters == 3', within: 3m}
