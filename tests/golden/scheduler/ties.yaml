# Equal nodes: the set of the best, in search order.
case: three equal nodes
nodes:
- metadata: {name: node-1}
- metadata: {name: node-2}
- metadata: {name: node-3}
pod:
  metadata: {name: web}
expect:
  tied: [node-1, node-2, node-3]
---
case: zones take turns in the search, so the order is not that of the names
nodes:
- metadata: {name: a1, labels: {topology.kubernetes.io/zone: a}}
- metadata: {name: a2, labels: {topology.kubernetes.io/zone: a}}
- metadata: {name: b1, labels: {topology.kubernetes.io/zone: b}}
pod:
  metadata: {name: web}
expect:
  tied: [a1, b1, a2]
---
case: a single feasible node is neither scored nor tied
nodes:
- metadata: {name: node-1}
  spec: {unschedulable: true}
- metadata: {name: node-2}
pod:
  metadata: {name: web}
expect:
  selected: node-2
  tied: []
