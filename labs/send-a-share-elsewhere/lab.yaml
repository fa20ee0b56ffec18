title: Send a share of requests to another namespace
level: advanced
minutes: 10
points: 10
tracks:
- {exam: cka, domain: networking, objective: gateway}
- {exam: ckad, domain: deployment, objective: strategies}
variables:
  ns: [radio, podcast, journal]
  other: [staging, candidates, lab]
  host: [shop, tickets, market]
  percent: [10, 20, 25]
