situation: "a member with alarm CORRUPT answers, so that it is not said to be silent, and stays"
expect:
  membership: {action: Wait, rule: R10.1, reason: MemberHealthUnknown, member: node-a, message: "node-a has alarm CORRUPT: it is unhealthy, but not known to be dead"}
  members:
  - {name: node-a, health: Unhealthy, alarms: [CORRUPT]}
