situation: "a member with alarm CORRUPT answers, so that it is not said to be silent, and stays"
expect:
  membership: {action: Wait, rule: R10.1, reason: MemberCorrupt, member: node-a}
  members:
  - {name: node-a, health: Unhealthy, alarms: [CORRUPT]}
