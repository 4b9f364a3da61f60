name: refused-setting
about: Somebody sets a TLS profile that etcd refuses; no member is touched, a condition has etcd's words, and the corrected profile reaches all.
control-planes: 3
operator-pod: true
needs-lab: the smoke test of a real etcd
load: {clients: 6, writes: 240}
max-write-gap: 10s
deadline: 8m
always:
- name: one member is away at a time
  that: healthyVoters >= 2
steps:
- wait:
    until: healthyVoters == 3 and count(guards, .ready) == 3 and all(machines, .hooked) and budget.disruptionsAllowed == 1 and len(revisions) == 3 and all(revisions, .current == 1)
    within: 2m
# HTTP/2 asks for another cipher.
- edit:
    object: {apiVersion: config.openshift.io/v1, kind: APIServer, name: cluster}
    merge: {spec: {tlsSecurityProfile: {type: Custom, custom: {minTLSVersion: VersionTLS12, ciphers: [ECDHE-RSA-AES256-GCM-SHA384]}}}}
- expect:
    condition: {on: etcd, type: NodeInstallerDegraded, status: "True", contains: HTTP/2-required}
    within: 1m
- hold:
    that: healthyVoters == 3 and all(revisions, .current == 1)
    for: 15s
- edit:
    object: {apiVersion: config.openshift.io/v1, kind: APIServer, name: cluster}
    merge: {spec: {tlsSecurityProfile: {type: Modern, custom: null}}}
- wait:
    until: all(revisions, .current == 3 and .target == 0) and healthyVoters == 3
    within: 5m
