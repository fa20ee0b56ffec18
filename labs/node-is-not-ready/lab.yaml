title: A node is not Ready
level: intermediate
minutes: 7
points: 10
tracks:
- {exam: cka, domain: troubleshooting, objective: nodes}
- {exam: kcna, domain: orchestration, objective: troubleshooting}
variables:
  ns: [factory, harbour, warehouse]
  app: [scanner, scales, printer]
  node: [node-1, node-2, node-3]
