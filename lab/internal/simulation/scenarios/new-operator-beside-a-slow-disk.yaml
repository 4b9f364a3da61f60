name: new-operator-beside-a-slow-disk
about: A third of the API's requests take seconds. A new operator still gets to work, and lets the slow host be drained.
control-planes: 3
operator-pod: true
operator-on: master-0
load: {clients: 3, writes: 12}
deadline: 10m
steps:
- wait: {until: 'healthyVoters == 3 and count(guards, .ready) == 3 and budget.disruptionsAllowed == 1', within: 3m}
- move-leader: {member: master-1}
- crawl-disk: {host: master-2}
- wait: {until: 'condition("EtcdMembersDegraded").message contains "too slow" and budget.minAvailable == 3', within: 2m}
- operator: {do: kill}
- drain: {node: master-2, within: 4m}
- uncordon: {node: master-2}
- heal-disk: {host: master-2}
- wait: {until: 'count(guards, .ready) == 3', within: 3m}
