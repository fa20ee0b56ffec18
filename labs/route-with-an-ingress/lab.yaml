title: One host, two applications
level: beginner
minutes: 7
points: 10
tracks:
- {exam: cka, domain: networking, objective: ingress}
- {exam: ckad, domain: networking, objective: ingress}
- {exam: kcna, domain: orchestration, objective: networking}
variables:
  ns: [cinema, theatre, stadium]
  host: [shop, tickets, market]
  port: [3000, 8080, 9000]
