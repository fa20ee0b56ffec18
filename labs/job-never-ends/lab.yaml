title: A Job never ends
level: intermediate
minutes: 9
points: 10
tracks:
- {exam: ckad, domain: design, objective: containers}
- {exam: cka, domain: troubleshooting, objective: nodes}
variables:
  ns: [sales, stock, audit]
  job: [report, export, summary]
  rows: {from: 120, to: 980}
