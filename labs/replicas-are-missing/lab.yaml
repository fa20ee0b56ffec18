title: Some replicas never appear
level: intermediate
minutes: 7
points: 10
tracks:
- {exam: cka, domain: troubleshooting, objective: pods}
- {exam: ckad, domain: environment, objective: resources}
variables:
  ns: [billing, payroll, finance]
  app: [invoices, ledger, receipts]
  replicas: {from: 3, to: 5}
