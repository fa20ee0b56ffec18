title: Predict whom the scheduler evicts
level: advanced
minutes: 6
points: 10
tracks:
- {exam: kcna, domain: fundamentals, objective: scheduling}
- {exam: cka, domain: workloads, objective: scheduling}
variables:
  pod: [urgent, rescue, pager]
