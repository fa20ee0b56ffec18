checks:
- name: All nodes are Ready
  say: Not all three nodes are Ready.
  objects: nodes
  condition: Ready
  count: 3
- name: The application is back
  say: The Deployment {{app}} has no ready pod on the node with its device.
  objects: pods
  namespace: {{ns}}
  selector: app={{app}}
  condition: Ready
  matches: {metadata: {deletionTimestamp: null}, spec: {nodeName: {{node}}}}
  count: {$gte: 1}
- name: The Deployment is unchanged
  say: The Deployment {{app}} was changed.
  untouched: {object: deployment/{{ns}}/{{app}}}
  brokenBy: kubectl -n {{ns}} patch deployment {{app}} -p '{"spec":{"template":{"spec":{"nodeSelector":null}}}}'
- name: The node was kept
  say: The node {{node}} was deleted.
  history: {never: {object: node/{{node}}, absent: true}}
  brokenBy: kubectl delete node {{node}}
