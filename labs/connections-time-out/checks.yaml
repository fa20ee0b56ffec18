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
- name: The security team's objects are unchanged
  say: The NetworkPolicy baseline was changed or deleted.
  untouched: {objects: networkpolicies, namespace: {{ns}}, selector: owner=security}
  brokenBy: kubectl -n {{ns}} delete networkpolicy baseline
- name: The pods are unchanged
  say: One of the three pods was changed or deleted.
  untouched: {objects: pods, namespace: {{ns}}, allow: [spec.ephemeralContainers]}
  brokenBy: kubectl -n {{ns}} label pod {{app}} tier=frontend --overwrite
- name: The Service is unchanged
  say: The Service db was changed or deleted.
  untouched: {object: service/{{ns}}/db}
  brokenBy: kubectl -n {{ns}} delete service db
