situation: "without quorum only the budget is closed, and the guards stay"
expect:
  membership: {action: Wait, rule: R10.1, reason: MemberListUnknown, member: null}
  facts: {membersKnown: false, voters: 0, quorum: 0, leader: null, endpointsMatch: null}
  members: []
  guard:
    budget: Set
    pods:
    - {node: node-a, ready: true, action: Keep}
    - {node: node-b, ready: true, action: Keep}
  warnings:
  - {reason: FileMissing}
