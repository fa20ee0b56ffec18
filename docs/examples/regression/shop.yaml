# Three zones, and a shop that must be spread evenly over them. The controllers create its pods.
kind: List
items:
- kind: Node
  metadata: {name: east-1, labels: {topology.kubernetes.io/zone: east}}
  status: &room {allocatable: {cpu: "4", memory: 16Gi, pods: "110"}}
- kind: Node
  metadata: {name: north-1, labels: {topology.kubernetes.io/zone: north}}
  status: *room
- kind: Node
  metadata: {name: west-1, labels: {topology.kubernetes.io/zone: west}}
  status: *room
- kind: Deployment
  metadata: {name: web, namespace: shop}
  spec:
    replicas: 3
    selector: &web {matchLabels: {app: web}}
    template:
      metadata: {labels: {app: web}}
      spec:
        containers: [{name: main, image: nginx}]
        topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, labelSelector: *web}
