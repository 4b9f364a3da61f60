name: broken-link
about: A firewall separates two members that both run; an alert names them until the link works again.
control-planes: 3
alerts: [etcdPeerLinkBroken]
deadline: 8m
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1 and count(revisions, .current == 1) == 3
    within: 2m
# Prometheus finds its targets.
- sleep: {for: 25s}
- cut-link: {host: master-1, peer: master-2}
- wait: {until: 'condition("EtcdPeerLinksDegraded").status == "True"', within: 1m}
- sleep: {for: 30s}
- heal-link: {host: master-1, peer: master-2}
- wait: {until: 'condition("EtcdPeerLinksDegraded").status == "False"', within: 1m}
