name: replace-three-at-once
about: All three control-plane Machines are deleted at once, and three new ones take their places one after the other.
control-planes: 3
operator-pod: true
victims: [first, second, third]
load: {clients: 6, writes: 240}
max-write-gap: 10s
gone: [$first, $second, $third]
deadline: 9m
always:
- name: the operator is never Degraded
  that: operator("Degraded").status != "True"
- name: API servers find three endpoints or more
  that: len(endpoints) >= 3
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1
    within: 2m
- delete: {machine: $first}
- delete: {machine: $second}
- sleep: {from: 1s, to: 3s}
- delete: {machine: $third}
- hold:
    that: voters == 3 and all(machines, .hooked)
    for: 5s
- create: {machine: master-3, like: $first}
- create: {machine: master-4, like: $second}
- sleep: {from: 1s, to: 5s}
- create: {machine: master-5, like: $third}
- wait:
    until: len(machines) == 3 and none(machines, .deleting)
    within: 6m
