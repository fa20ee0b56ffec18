title: A pod needs a short-lived token for the API
level: advanced
minutes: 10
points: 10
tracks:
- {exam: ckad, domain: environment, objective: accounts}
- {exam: cks, domain: hardening, objective: accounts}
variables:
  ns: [billing, search, travel]
  minutes: [20, 30, 40]
