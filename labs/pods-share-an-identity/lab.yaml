title: Every pod may read every Secret
level: intermediate
minutes: 8
points: 10
tracks:
- {exam: ckad, domain: environment, objective: accounts}
- {exam: cka, domain: architecture, objective: access}
- {exam: cks, domain: hardening, objective: accounts}
- {exam: cks, domain: microservices, objective: secrets}
- {exam: kcna, domain: orchestration, objective: security}
variables:
  ns: [billing, search, travel]
