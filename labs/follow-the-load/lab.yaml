title: Let the replicas follow the load
level: beginner
minutes: 7
points: 10
tracks:
- {exam: cka, domain: workloads, objective: autoscaling}
- {exam: kcna, domain: architecture, objective: ecosystem}
variables:
  ns: [tickets, booking, travel]
  app: [search, checkout, quotes]
  max: {from: 3, to: 5}
  target: [50, 60, 70]
  window: [120, 600, 900]
