checks:
- name: The claim is bound to the volume
  say: The claim data is not bound to the volume share.
  points: 3
  object: pvc/{{ns}}/data
  matches: {spec: {volumeName: share}, status: {phase: Bound}}
- name: The pod runs with the claim
  say: No ready pod of {{app}} uses the claim data.
  points: 2
  objects: pods
  namespace: {{ns}}
  selector: app={{app}}
  condition: Ready
  matches: {spec: {volumes: [{persistentVolumeClaim: {claimName: data}}]}}
  count: {$gte: 1}
- name: The volume is unchanged
  say: The volume share was changed or replaced.
  untouched: {object: pv/share, allow: [spec.claimRef]}
  brokenBy: kubectl patch pv share -p '{"spec":{"capacity":{"storage":"10Gi"}}}'
