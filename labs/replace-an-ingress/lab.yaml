title: Move a site from an Ingress to a Gateway
level: advanced
minutes: 12
points: 10
tracks:
- {exam: cka, domain: networking, objective: gateway}
- {exam: cka, domain: networking, objective: ingress}
variables:
  ns: [ledger, payroll, billing]
  host: [shop, tickets, market]
  port: [3000, 8080, 9000]
