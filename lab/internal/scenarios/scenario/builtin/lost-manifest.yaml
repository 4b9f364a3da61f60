name: lost-manifest
about: The manifest of etcd's pod is deleted on one host; the operator leaves it alone for five minutes and says so, then installs the same revision there again, and touches no other member.
control-planes: 3
operator-pod: true
victims: [poor]
load: {clients: 6, writes: 240}
max-write-gap: 10s
min-voters: 3
deadline: 9m
always:
- name: the revision stays the same
  that: revision <= 1
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1 and len(revisions) == 3 and all(revisions, .current == 1)
    within: 2m
- lose-manifest: {host: $poor}
- wait:
    until: not member("$poor").healthy
    within: 1m
- expect:
    condition: {type: InstallerControllerProgressing, status: "True", reason: ManifestMovedAway, contains: $poor}
    within: 1m
- hold:
    that: not member("$poor").healthy and all(revisions, .target == 0)
    for: 270s
- wait:
    until: healthyVoters == 3 and all(revisions, .current == 1 and .target == 0)
    within: 90s
