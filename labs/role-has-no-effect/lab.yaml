title: It has a role, and is still refused
level: intermediate
minutes: 7
points: 10
tracks:
- {exam: cka, domain: architecture, objective: access}
- {exam: ckad, domain: environment, objective: access}
- {exam: ckad, domain: environment, objective: accounts}
- {exam: cks, domain: hardening, objective: access}
variables:
  ns: [billing, search, travel]
