name: late-cordon
about: Cordons wait in a member whose disk hangs. When they arrive, they undo no later uncordon, as with a real API server.
control-planes: 3
operator-pod: true
fsync: true
load: {clients: 2, writes: 12}
deadline: 10m
steps:
- wait: {until: 'healthyVoters == 3 and count(guards, .ready) == 3', within: 3m}
- hang-disk: {host: master-0}
- sleep: {for: 3s}
# Each write has one chance in three to meet that member.
- cordon: {node: master-0}
- cordon: {node: master-1}
- cordon: {node: master-2}
- uncordon: {node: master-0}
- uncordon: {node: master-1}
- uncordon: {node: master-2}
- heal-disk: {host: master-0}
- sleep: {for: 5s}
- wait: {until: 'none(nodes, .cordoned) and healthyVoters == 3 and count(guards, .ready) == 3', within: 3m}
