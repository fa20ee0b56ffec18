title: The new version finds no node
level: intermediate
minutes: 8
points: 10
tracks:
- {exam: cka, domain: troubleshooting, objective: nodes}
- {exam: cka, domain: workloads, objective: scheduling}
- {exam: ckad, domain: deployment, objective: rollouts}
variables:
  app: [gateway, proxy, broker]
