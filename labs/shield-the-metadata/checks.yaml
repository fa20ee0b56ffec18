keepHealthy: true
checks:
- name: The pod web is kept away
  say: No policy keeps the pod web from the metadata server.
  points: 2
  reaches: {namespace: "{{ns}}", pod: web, to: "172.18.0.2:80", blocked: true, reason: NetworkPolicy}
- name: Other ports are closed too
  say: No policy keeps the pod db from another port of the metadata server.
  reaches: {namespace: "{{ns}}", pod: db, to: "172.18.0.2:8775", blocked: true, reason: NetworkPolicy}
- name: The DNS port is closed too
  say: No policy keeps the pod web from UDP port 53 of the metadata server.
  reaches: {namespace: "{{ns}}", pod: web, to: "172.18.0.2:53/UDP", blocked: true, reason: NetworkPolicy}
- name: The HTTPS port is closed too
  say: No policy keeps the pod web from port 443 of the metadata server.
  reaches: {namespace: "{{ns}}", pod: web, to: "172.18.0.2:443", blocked: true, reason: NetworkPolicy}
- name: Future pods are kept away
  say: No policy keeps a new pod without labels from the metadata server.
  points: 2
  reaches: {namespace: "{{ns}}", to: "172.18.0.2:80", blocked: true, reason: NetworkPolicy}
- name: No other label or port gets through
  say: The policies leave the metadata server open on some port, or for pods with some other label.
  points: 2
  objects: networkpolicies
  namespace: "{{ns}}"
  # A policy selects the pods with any other role, and only policies for the role have a rule that covers the address.
  expr: >-
    objects.map(p, 'Egress' in p.spec.policyTypes, p.spec).exists(spec,
      size(spec.podSelector.?matchLabels.orValue({})) == 0 &&
      spec.podSelector.?matchExpressions.orValue([]).all(e, e.key == 'role' &&
        (e.operator == 'Exists' || e.operator == 'NotIn' && sets.contains(['{{role}}', 'web', 'db'], e.values)))) &&
    objects.map(p, 'Egress' in p.spec.policyTypes, p.spec).all(spec,
      spec.podSelector.?matchLabels.?role.orValue('') == '{{role}}' ||
      spec.podSelector.?matchExpressions.orValue([]).exists(e,
        e.key == 'role' && e.operator == 'In' && e.values == ['{{role}}']) ||
      spec.?egress.orValue([]).all(rule, size(rule.?to.orValue([])) > 0 && rule.to.all(to, !has(to.ipBlock) ||
        !cidr(to.ipBlock.cidr).containsIP('172.18.0.2') ||
        to.ipBlock.?except.orValue([]).exists(range, cidr(range).containsIP('172.18.0.2')))))
- name: The pod {{role}} still gets through
  say: The pod {{role}} cannot reach the metadata server.
  reaches: {namespace: "{{ns}}", pod: "{{role}}", to: "172.18.0.2:80"}
  brokenBy: kubectl -n {{ns}} label pod {{role}} role=other --overwrite
- name: The pod {{role}} gets through on any port
  say: The pod {{role}} cannot reach another port of the metadata server.
  reaches: {namespace: "{{ns}}", pod: "{{role}}", to: "172.18.0.2:8775"}
  brokenBy: kubectl -n {{ns}} label pod {{role}} role=none --overwrite
- name: The pod {{role}} gets through to unused ports too
  say: A policy keeps the pod {{role}} from some ports of the metadata server.
  # The machine itself refuses the connection, so no policy has dropped it.
  reaches: {namespace: "{{ns}}", pod: "{{role}}", to: "172.18.0.2:4711/UDP", blocked: true, reason: has no node port}
  brokenBy: kubectl -n {{ns}} label pod {{role}} role-
- name: Pods still reach each other
  say: Not every pod reaches the Service db.
  reaches: {namespace: "{{ns}}", selector: role, to: "db:6379"}
  brokenBy: kubectl -n {{ns}} delete service db
- name: Other namespaces still reach the pods
  say: A pod in another namespace cannot reach the Service db.
  reaches: {namespace: default, to: "db.{{ns}}:6379"}
  brokenBy: kubectl -n {{ns}} delete service db --ignore-not-found
- name: Incoming connections stay allowed
  say: A policy restricts the incoming connections of some pods.
  objects: networkpolicies
  namespace: "{{ns}}"
  # Each policy for incoming connections allows them all, or one for all pods does.
  expr: >-
    [objects.map(p, 'Ingress' in p.spec.policyTypes, p.spec)].all(specs,
      [specs.filter(spec, spec.?ingress.orValue([]).exists(rule, size(rule.?ports.orValue([])) == 0 &&
        (size(rule.?from.orValue([])) == 0 ||
          rule.from.exists(peer, peer.?ipBlock.?cidr.orValue('') == '0.0.0.0/0' && !has(peer.ipBlock.except)))))
      ].all(open, size(open) == size(specs) || open.exists(spec, size(spec.podSelector) == 0)))
  brokenBy: |
    kubectl -n {{ns}} create -f - <<END
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: closed}
    spec: {podSelector: {matchLabels: {role: web}}, policyTypes: [Ingress]}
    END
- name: Pods still reach the internet
  say: Not every pod reaches the internet.
  reaches: {namespace: "{{ns}}", selector: role, to: "example.com:443"}
  brokenBy: |
    kubectl -n {{ns}} delete networkpolicies --all
    kubectl -n {{ns}} create -f - <<END
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: none}
    spec: {podSelector: {}, policyTypes: [Egress]}
    END
- name: Future pods reach the internet too
  say: A new pod without labels would not reach the internet, or not on every port.
  reaches: {namespace: "{{ns}}", to: "example.com:8443"}
  brokenBy: |
    kubectl -n {{ns}} delete networkpolicies --all
    kubectl -n {{ns}} create -f - <<END
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: unlabelled}
    spec: {podSelector: {matchExpressions: [{key: role, operator: DoesNotExist}]}, policyTypes: [Egress]}
    END
- name: Pods still reach the internet over UDP
  say: A pod can no longer reach the internet over UDP.
  reaches: {namespace: "{{ns}}", selector: role, to: "example.com:123/UDP"}
  brokenBy: |
    kubectl -n {{ns}} delete networkpolicies --all
    kubectl -n {{ns}} create -f - <<END
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: tcp}
    spec: {podSelector: {}, egress: [{ports: [{protocol: TCP}, {protocol: UDP, port: 53}]}]}
    END
- name: Pods still reach other machines
  say: Not every pod reaches the package mirror at 172.18.0.1.
  reaches: {namespace: "{{ns}}", selector: role, to: "172.18.0.1:80"}
  brokenBy: kubectl -n data-centre delete pod mirror
- name: Pods still reach the machine after the metadata server
  say: Not every pod reaches the package mirror at 172.18.0.3.
  reaches: {namespace: "{{ns}}", selector: role, to: "172.18.0.3:80"}
  brokenBy: kubectl -n data-centre delete pod second-mirror
- name: Pods still reach other networks
  say: A new pod without labels would not reach some other addresses, or not on every port.
  objects: networkpolicies
  namespace: "{{ns}}"
  # Nothing in the lab has these addresses, so the check reads the rules of the policies that select such a pod.
  expr: >-
    [objects.map(p, p.spec).filter(spec, 'Egress' in spec.policyTypes &&
      size(spec.podSelector.?matchLabels.orValue({})) == 0 &&
      spec.podSelector.?matchExpressions.orValue([]).all(e, e.operator in ['NotIn', 'DoesNotExist']))
    ].all(specs, size(specs) == 0 ||
      ['8.8.8.8', '10.0.0.1', '172.16.0.1', '172.18.0.4', '172.18.1.1', '192.168.0.1', '203.0.113.5'].all(address,
        specs.exists(spec, spec.?egress.orValue([]).exists(rule,
          (!has(rule.ports) || rule.ports.exists(one, !has(one.port) || has(one.endPort))) &&
          (!has(rule.to) || rule.to.exists(to, has(to.ipBlock) && cidr(to.ipBlock.cidr).containsIP(address) &&
            !to.ipBlock.?except.orValue([]).exists(range, cidr(range).containsIP(address))))))))
  brokenBy: |
    kubectl -n {{ns}} delete networkpolicies --all
    kubectl -n {{ns}} create -f - <<END
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: public}
    spec: {podSelector: {}, egress: [{to: [{ipBlock: {cidr: 0.0.0.0/0, except: [192.168.0.0/16]}}]}]}
    END
- name: The pods are unchanged
  say: A pod of {{ns}} was changed or deleted.
  untouched: {objects: pods, namespace: "{{ns}}", allow: [spec.ephemeralContainers]}
  brokenBy: kubectl -n {{ns}} label pod web role={{role}} --overwrite
- name: The metadata server is unchanged
  say: The metadata server was changed or deleted.
  untouched: {objects: pods, namespace: data-centre}
  brokenBy: kubectl -n data-centre delete pod metadata
