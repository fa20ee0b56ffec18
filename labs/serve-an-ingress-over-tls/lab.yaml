title: Serve a site over TLS
level: intermediate
minutes: 7
points: 10
tracks:
- {exam: cks, domain: setup, objective: ingress}
- {exam: cka, domain: networking, objective: ingress}
- {exam: ckad, domain: networking, objective: ingress}
variables:
  ns: [clinic, pharmacy, dentist]
  host: [shop, tickets, market]
