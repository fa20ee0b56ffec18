keepHealthy: {afterRestart: true, strict: true}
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
  # Policies select all pods with another role or none. Only those for the role have a rule that covers the address.
  expr: >-
    ['Exists', 'DoesNotExist'].all(operator, objects.map(p, 'Egress' in p.spec.policyTypes, p.spec).exists(spec,
      size(spec.podSelector.?matchLabels.orValue({})) == 0 &&
      spec.podSelector.?matchExpressions.orValue([]).all(e, e.key == 'role' &&
        (e.operator == operator || e.operator == 'NotIn' && sets.contains(['{{role}}', 'web', 'db'], e.values))))) &&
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
- name: Pods still reach each other
  say: Not every pod reaches the Service db.
  reaches: {namespace: "{{ns}}", selector: role, to: "db:6379"}
  brokenBy: kubectl -n {{ns}} delete service db
- name: Other namespaces still reach the pods
  say: A pod in another namespace cannot reach the Service db.
  reaches: {namespace: default, to: "db.{{ns}}:6379"}
  brokenBy: kubectl -n {{ns}} delete service db --ignore-not-found
- name: Other namespaces keep their access
  say: A policy keeps pods of another namespace from the metadata server, or from other addresses.
  objects: networkpolicies
  namespace: "*"
  # Where a policy restricts outgoing connections, it or one for all pods of its namespace allows every address.
  expr: >-
    [objects.filter(p, p.metadata['namespace'] != '{{ns}}' && 'Egress' in p.spec.policyTypes)].all(others, others.all(p,
      others.exists(open, open.metadata['namespace'] == p.metadata['namespace'] &&
        (open == p || size(open.spec.podSelector) == 0) &&
        open.spec.?egress.orValue([]).exists(rule, !has(rule.ports) && (!has(rule.to) || rule.to.exists(to,
          has(to.ipBlock) && to.ipBlock.cidr == '0.0.0.0/0' && !has(to.ipBlock.except)))))))
  brokenBy: |
    kubectl -n default create -f - <<END
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: none}
    spec: {podSelector: {}, policyTypes: [Egress]}
    END
- name: Incoming connections stay allowed
  say: A policy restricts the incoming connections of some pods.
  objects: networkpolicies
  namespace: "*"
  # In a namespace, each policy for incoming connections allows them all, or one for all pods does.
  expr: >-
    objects.map(one, objects.map(p,
      p.metadata['namespace'] == one.metadata['namespace'] && 'Ingress' in p.spec.policyTypes, p.spec)).all(specs,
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
- name: Pods still reach other machines
  say: Not every pod reaches the package mirror at 172.18.0.1.
  reaches: {namespace: "{{ns}}", selector: role, to: "172.18.0.1:80"}
  brokenBy: kubectl -n data-centre delete pod mirror
- name: Pods still reach the machine after the metadata server
  say: Not every pod reaches the package mirror at 172.18.0.3.
  reaches: {namespace: "{{ns}}", selector: role, to: "172.18.0.3:80"}
  brokenBy: kubectl -n data-centre delete pod second-mirror
- name: Nothing else is blocked
  say: The policies keep a present or future pod from an address, port or protocol that it must reach.
  objects: networkpolicies
  namespace: "{{ns}}"
  # `specs` are the policies that select a pod with the role ('' for none). A gap begins at a range that a policy leaves
  # out, or after one that it allows, so those addresses are tried, up to the multicast range.
  # Pods and Services are in 10.128.0.0/9 and 10.96.0.0/12. The first pod also has every other label that is selected.
  expr: >-
    ['{{role}}', '{{role}}', '', 'web', 'db', 'other'].all(pod, role,
      [objects.map(p, p.spec).filter(spec, 'Egress' in spec.policyTypes &&
        spec.podSelector.?matchLabels.orValue({}).all(key, value, key == 'role' ? value == role : pod == 0) &&
        spec.podSelector.?matchExpressions.orValue([]).all(e, e.key != 'role' && pod == 0 ||
          (e.operator in ['In', 'Exists']) == (e.key == 'role' && role != '' && (!has(e.values) || role in e.values))))
      ].all(specs, size(specs) == 0 || [specs.map(spec, spec.?egress.orValue([])).flatten()].all(rules,
        (['1.0.0.0', '10.112.0.0', '11.0.0.0', '172.18.0.2', '172.18.0.3'] +
          rules.map(rule, rule.?to.orValue([]).map(to, has(to.ipBlock), cidr(to.ipBlock.cidr).masked())).flatten()
            .filter(range, range.ip().family() == 4 && range.prefixLength() > 0).map(range,
              string(range.ip()).split('.').transformList(i, part, [16777216, 65536, 256, 1][i] * (int(part) +
                (i == (range.prefixLength() - 1) / 8 ? [1, 128, 64, 32, 16, 8, 4, 2][range.prefixLength() % 8] : 0))
              ).sum())
            .map(next, next < 224 * 16777216, [16777216, 65536, 256, 1].map(n, string(next / n % 256)).join('.')) +
          rules.map(rule, rule.?to.orValue([]).map(to, to.?ipBlock.?except.orValue([]))).flatten(2).map(range,
            range.split('/')[0])
        ).all(address, address == '172.18.0.2' && role != '{{role}}' || ['TCP', 'UDP', 'SCTP'].all(protocol,
          rules.exists(rule,
            (!has(rule.ports) || rule.ports.exists(one, one.protocol == protocol &&
              (!has(one.port) || one.port == 1 && one.?endPort.orValue(1) == 65535))) &&
            (!has(rule.to) || rule.to.exists(to, has(to.ipBlock) ?
              cidr(to.ipBlock.cidr).containsIP(address) &&
                !to.ipBlock.?except.orValue([]).exists(range, cidr(range).containsIP(address)) :
              has(to.namespaceSelector) && size(to.namespaceSelector) + size(to.?podSelector.orValue({})) == 0 &&
                ['10.128.0.0/9', '10.96.0.0/12'].exists(range, cidr(range).containsIP(address))))))))))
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
  untouched: {objects: pods, namespace: data-centre, allow: [spec.ephemeralContainers]}
  brokenBy: kubectl -n data-centre delete pod metadata
