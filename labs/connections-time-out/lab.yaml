title: Connections to the database time out
level: intermediate
minutes: 8
points: 10
tracks:
- {exam: cka, domain: networking, objective: policies}
- {exam: cka, domain: networking, objective: pods}
- {exam: ckad, domain: networking, objective: policies}
- {exam: cks, domain: setup, objective: policies}
variables:
  ns: [bank, insurance, broker]
  app: [accounts, payments, claims]
