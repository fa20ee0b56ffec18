title: Who has read the password?
level: advanced
minutes: 9
points: 10
tracks:
- {exam: cka, domain: troubleshooting, objective: evidence}
- {exam: cka, domain: architecture, objective: access}
- {exam: kcna, domain: orchestration, objective: security}
variables:
  ns: [billing, search, travel]
  user: [jane, omar, mei]
