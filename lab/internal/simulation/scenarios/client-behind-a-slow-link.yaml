name: client-behind-a-slow-link
about: For most of the run, one client's member has a slow link to the leader. The other clients keep up the load.
operator-pod: true
load: {clients: 2, writes: 12}
steps:
- wait: {until: 'count(guards, .ready) == 3', within: 1m}
- move-leader: {member: master-2}
- slow-link: {host: master-0, peer: master-2}
- sleep: {for: 25s}
- heal-link: {host: master-0, peer: master-2}
