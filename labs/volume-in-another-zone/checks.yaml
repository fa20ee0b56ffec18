checks:
- name: The database runs with its volume
  say: No pod of {{app}} is ready, uses the claim data, and runs where its volume is.
  objects: pods
  selector: app={{app}}
  condition: Ready
  count: 1
  matches: {spec: {nodeName: east-1, volumes: [{persistentVolumeClaim: {claimName: data}}]}}
- name: The claim is unchanged
  say: The claim data was changed or deleted.
  untouched: {object: persistentvolumeclaim/default/data}
  brokenBy: kubectl label pvc data moved=yes
- name: The nodes are unchanged
  say: A node was changed or deleted.
  untouched: {objects: nodes}
  brokenBy: kubectl cordon west-1
