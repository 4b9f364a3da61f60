name: weak-at-the-end
about: A host is cut off twice, until the last step. It is weak for another minute (R21.6), and then the cluster is whole.
operator-pod: true
load: {clients: 2, writes: 12}
steps:
- wait: {until: 'count(guards, .ready) == 3', within: 1m}
- move-operator: {node: master-0}
- partition: {host: master-2}
- sleep: {for: 10s}
- heal: {host: master-2}
- sleep: {for: 5s}
- partition: {host: master-2}
- sleep: {for: 10s}
- heal: {host: master-2}
