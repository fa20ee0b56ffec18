checks:
- name: The Deployment demands an even spread over the zones
  say: The pod template has no constraint that enforces an even spread of its pods over the zones.
  object: deployment/default/{{app}}
  matches:
    spec:
      template:
        spec:
          topologySpreadConstraints:
          - {topologyKey: topology.kubernetes.io/zone, maxSkew: 1, whenUnsatisfiable: DoNotSchedule, labelSelector: {$exists: true}}
    status: {replicas: 3, updatedReplicas: 3, availableReplicas: 3}
- name: The replicas are spread evenly
  say: One zone has at least two replicas more than another.
  placement: {selector: app={{app}}, spread: {topologyKey: zone, maxSkew: 1}}
- name: The nodes are unchanged
  say: A node was changed or deleted.
  untouched: {objects: nodes}
  brokenBy: kubectl cordon fast-1
