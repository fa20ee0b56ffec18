title: Let a colleague look, but not touch
level: beginner
minutes: 5
points: 10
tracks:
- {exam: cka, domain: architecture, objective: access}
- {exam: ckad, domain: environment, objective: access}
- {exam: cks, domain: hardening, objective: access}
- {exam: kcna, domain: orchestration, objective: security}
variables:
  ns: [billing, search, travel]
  user: [jane, omar, mei]
