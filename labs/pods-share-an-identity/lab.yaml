title: Every pod may read every Secret
level: intermediate
minutes: 8
points: 10
tracks:
- {exam: ckad, domain: environment, objective: access}
- {exam: cka, domain: architecture, objective: access}
- {exam: kcna, domain: orchestration, objective: security}
variables:
  ns: [billing, search, travel]
