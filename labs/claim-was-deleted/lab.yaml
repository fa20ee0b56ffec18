title: Get the data back
level: advanced
minutes: 10
points: 10
tracks:
- {exam: cka, domain: storage, objective: claims}
- {exam: cka, domain: storage, objective: volumes}
- {exam: kcna, domain: orchestration, objective: storage}
variables:
  ns: [bank, market, office]
  app: [ledger, orders, invoices]
  number: {from: 1000, to: 9999}
