title: Who has read the password?
level: advanced
minutes: 9
points: 10
tracks:
- {exam: cks, domain: runtime, objective: investigation}
- {exam: cks, domain: runtime, objective: audit}
- {exam: cks, domain: hardening, objective: access}
- {exam: cka, domain: architecture, objective: access}
- {exam: kcna, domain: orchestration, objective: security}
variables:
  ns: [billing, search, travel]
  user: [jane, omar, mei]
