keepHealthy: {cost: 3, afterRestart: true, strict: true, except: ["networkpolicy/{{ns}}/db-clients"]}
checks:
- name: The pod {{app}} reaches the database
  say: The pod {{app}} cannot connect to db on port 6379.
  points: 3
  reaches: {namespace: {{ns}}, pod: {{app}}, to: "db:6379"}
  also:
  - say: The access depends on an IP address.
    objects: networkpolicies
    namespace: {{ns}}
    matches: {spec: {ingress: [{from: [{ipBlock: {$exists: true}}]}]}}
    count: 0
- name: Other pods are kept out
  say: Nothing keeps the pod web from connecting to db.
  points: 2
  reaches: {namespace: {{ns}}, pod: web, to: "db:6379", blocked: true, reason: NetworkPolicy}
  also:
  - say: Nothing keeps a new pod without labels from connecting to db.
    reaches: {namespace: {{ns}}, to: "db:6379", blocked: true, reason: NetworkPolicy}
- name: No other connection is allowed
  say: Another pod of the backend can now connect to db.
  cost: 4
  reaches: {namespace: {{ns}}, selector: "app in (newsletter,locks)", to: "db:6379", blocked: true}
  also:
  - say: The pod copy of the namespace sandbox can now connect to db.
    reaches: {namespace: sandbox, pod: copy, to: "db.{{ns}}:6379", blocked: true}
  - say: The pod {{app}} can now connect to the pod locks.
    reaches: {namespace: {{ns}}, pod: {{app}}, to: "locks:6379", blocked: true}
  - say: An ingress rule is not limited to TCP port 6379.
    objects: networkpolicies
    namespace: {{ns}}
    expr: >-
      objects.all(policy, policy.spec.?ingress.orValue([]).all(rule,
        rule.ports.all(p, p.port == 6379 && p.?endPort.orValue(6379) == 6379 && p.protocol == 'TCP')))
  brokenBy: kubectl -n {{ns}} patch networkpolicy db-clients -p '{"spec":{"ingress":[{}]}}'
- name: The database can still open connections
  say: The pod db can no longer open connections.
  cost: 3
  reaches: {namespace: {{ns}}, pod: db, to: "example.com:80"}
  brokenBy: kubectl -n {{ns}} patch networkpolicy db-clients -p '{"spec":{"policyTypes":["Ingress","Egress"]}}'
- name: The security team's objects are unchanged
  say: The NetworkPolicy baseline is not as it was.
  untouched: {objects: networkpolicies, namespace: {{ns}}, selector: owner=security}
  brokenBy: kubectl -n {{ns}} delete networkpolicy baseline
- name: The pods are unchanged
  say: A pod is not as it was.
  cost: 5
  untouched: {objects: pods, namespace: "*", allow: [spec.ephemeralContainers]}
  brokenBy: kubectl -n {{ns}} label pod {{app}} tier=frontend --overwrite
