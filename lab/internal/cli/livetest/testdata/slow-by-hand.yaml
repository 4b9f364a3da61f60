name: slow-by-hand
about: A member and then its whole host are slow.
by-hand: true
victims: [slow]
load: {clients: 6, writes: 240}
max-write-gap: 10s
deadline: 5m
steps:
- wait:
    until: healthyVoters == 3 and len(nodes) == 3
    within: 1m
- slow-etcd: {host: $slow}
- run:
    command: [sh, -c, 'for i in $$(seq 100); do grep -qs "^State:.*T" /proc/[0-9]*/status && exit; sleep 0.02; done; exit 1']
    within: 1m
- hold:
    that: voters == 3
    for: 5s
- wait:
    until: member("$slow").healthy
- resume-etcd: {host: $slow}
- run:
    command: [sh, -c, '! grep -qs "^State:.*T" /proc/[0-9]*/status']
- slow: {host: $slow}
- hold:
    that: voters == 3
    for: 5s
- wait:
    until: member("$slow").healthy
- resume: {host: $slow}
- run:
    command: [sh, -c, '! grep -qs "^State:.*T" /proc/[0-9]*/status']
