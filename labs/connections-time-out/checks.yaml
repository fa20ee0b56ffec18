keepHealthy: {afterRestart: true, strict: true, except: ["networkpolicy/{{ns}}/db-clients"]}
checks:
- name: The pod {{app}} reaches the database
  say: The pod {{app}} cannot connect to db on port 6379.
  points: 3
  reaches: {namespace: {{ns}}, pod: {{app}}, to: "db:6379"}
- name: The pod web is kept out
  say: Nothing keeps the pod web from connecting to db.
  reaches: {namespace: {{ns}}, pod: web, to: "db:6379", blocked: true, reason: NetworkPolicy}
- name: Other pods are kept out
  say: Nothing keeps a new pod without labels from connecting to db.
  reaches: {namespace: {{ns}}, to: "db:6379", blocked: true, reason: NetworkPolicy}
- name: Only this application and this port are allowed
  say: A rule also covers other ports, pods or namespaces, or depends on the address of a pod.
  # Neither those pods nor those ports exist, so they cannot be tried.
  compare:
    with:
      policies: {objects: networkpolicies, namespace: {{ns}}}
      own: {object: namespace/{{ns}}}
      others: {objects: namespaces, except: [{{ns}}]}
    expr: >-
      policies.all(policy, policy.spec.?ingress.orValue([]).all(rule,
        has(rule.ports) && rule.ports.all(p, p.port == 6379 && p.?endPort.orValue(6379) == 6379 &&
          p.protocol == 'TCP') &&
        has(rule.from) && rule.from.all(peer,
          (peer.?podSelector.?matchLabels.?app.orValue('') == '{{app}}' ||
            peer.?podSelector.?matchExpressions.orValue([]).exists(e,
              e.key == 'app' && e.operator == 'In' && e.values == ['{{app}}'])) &&
          (!has(peer.namespaceSelector) || own.metadata.labels.exists(key, value,
            others.all(other, other.metadata.labels[?key] != optional.of(value)) &&
            (peer.namespaceSelector.?matchLabels[?key] == optional.of(value) ||
              peer.namespaceSelector.?matchExpressions.orValue([]).exists(e,
                e.key == key && e.operator == 'In' && e.values == [value]))))) &&
        (policy.spec.podSelector.?matchLabels.orValue({}).exists(key,
            policy.spec.podSelector.matchLabels[key] in ['db', 'data']) ||
          policy.spec.podSelector.?matchExpressions.orValue([]).exists(e,
            e.operator == 'In' && e.values in [['db'], ['data']]))))
- name: The rest of the backend stays out
  say: The pod newsletter can now connect to db.
  reaches: {namespace: {{ns}}, pod: newsletter, to: "db:6379", blocked: true}
  brokenBy: kubectl -n {{ns}} patch networkpolicy db-clients -p '{"spec":{"ingress":[{"from":[{"podSelector":{}}]}]}}'
- name: Other namespaces stay out
  say: The pod copy of the namespace sandbox can now connect to db.
  reaches: {namespace: sandbox, pod: copy, to: "db.{{ns}}:6379", blocked: true}
  brokenBy: kubectl -n {{ns}} patch networkpolicy db-clients -p '{"spec":{"ingress":[{"from":[{"namespaceSelector":{}}]}]}}'
- name: New pods of other namespaces stay out
  say: A new pod without labels in the namespace default could now connect to db.
  reaches: {namespace: default, to: "db.{{ns}}:6379", blocked: true}
  brokenBy: kubectl -n {{ns}} patch networkpolicy db-clients -p '{"spec":{"ingress":[{}]}}'
- name: Only the database is opened
  say: The pod {{app}} can now connect to the pod locks.
  reaches: {namespace: {{ns}}, pod: {{app}}, to: "locks:6379", blocked: true}
  brokenBy: kubectl -n {{ns}} patch networkpolicy db-clients --type=json -p '[{"op":"replace","path":"/spec/podSelector","value":{}}]'
- name: The other pods can still open connections
  say: A NetworkPolicy restricts the outgoing connections of a pod other than {{app}}.
  objects: networkpolicies
  namespace: {{ns}}
  expr: >-
    objects.all(policy, !('Egress' in policy.spec.policyTypes) ||
      policy.spec.?egress.orValue([]).exists(rule, !has(rule.ports) && (!has(rule.to) ||
        rule.to.exists(peer, has(peer.namespaceSelector) && peer.all(key, peer[key] == {})) &&
        {'ipBlock': {'cidr': '0.0.0.0/0'} } in rule.to)) ||
      policy.spec.podSelector.?matchLabels.?app.orValue('') == '{{app}}' ||
      policy.spec.podSelector.?matchExpressions.orValue([]).exists(e,
        e.key == 'app' && e.operator == 'In' && e.values == ['{{app}}']))
  brokenBy: kubectl -n {{ns}} patch networkpolicy db-clients -p '{"spec":{"policyTypes":["Ingress","Egress"]}}'
- name: The security team's objects are unchanged
  say: The NetworkPolicy baseline was changed or deleted.
  untouched: {objects: networkpolicies, namespace: {{ns}}, selector: owner=security, always: true}
  brokenBy: kubectl -n {{ns}} delete networkpolicy baseline
- name: The pods are unchanged
  say: A pod was changed or deleted.
  untouched: {objects: pods, namespace: "*", allow: [spec.ephemeralContainers], always: true}
  brokenBy: kubectl -n {{ns}} label pod {{app}} tier=frontend --overwrite
- name: The Service leads only to the database
  say: The Service db no longer selects only the pod db.
  objects: pods
  namespace: {{ns}}
  selector: app=db
  expr: objects.all(pod, pod.metadata.name == 'db' || pod.status.phase != 'Running')
  brokenBy: kubectl -n {{ns}} run second --image=redis:7.4 -l app=db
- name: The Service is unchanged
  say: The Service db was changed or deleted.
  untouched: {object: service/{{ns}}/db, always: true}
  brokenBy: kubectl -n {{ns}} delete service db
- name: Pods of other namespaces keep their connections
  say: A NetworkPolicy restricts the connections of pods outside {{ns}}.
  compare:
    with:
      policies: {objects: networkpolicies, namespace: "*"}
      pods: {objects: pods, namespace: "*"}
    # A policy in the wrong namespace is harmless if it selects neither a pod there nor a new pod without labels.
    expr: >-
      policies.all(policy, policy.metadata.namespace == '{{ns}}' ||
        policy.spec.policyTypes.all(way, policy.spec[?way.lowerAscii()].orValue([]).exists(rule, size(rule) == 0)) ||
        !(pods.filter(p, p.metadata.namespace == policy.metadata.namespace).map(p, p.metadata.?labels.orValue({})) +
          [{}]).exists(labels,
          policy.spec.podSelector.?matchLabels.orValue({}).all(key, value, labels[?key] == optional.of(value)) &&
          policy.spec.podSelector.?matchExpressions.orValue([]).all(e,
            (e.operator in ['In', 'Exists']) == (e.key in labels && (!has(e.values) || labels[e.key] in e.values)))))
  brokenBy: |
    echo '{"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": "deny"},
      "spec": {"podSelector": {}}}' | kubectl -n sandbox create -f -
