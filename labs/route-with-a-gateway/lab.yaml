title: Route by path and header
level: intermediate
minutes: 10
points: 10
tracks:
- {exam: cka, domain: networking, objective: gateway}
variables:
  ns: [atlas, compass, sextant]
  host: [shop, tickets, market]
  port: [3000, 8080, 9000]
  channel: [beta, preview, next]
