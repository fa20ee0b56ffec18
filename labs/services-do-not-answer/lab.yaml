title: Two Services do not answer
level: beginner
minutes: 7
points: 10
tracks:
- {exam: cka, domain: troubleshooting, objective: services}
- {exam: ckad, domain: networking, objective: services}
- {exam: kcna, domain: orchestration, objective: networking}
variables:
  ns: [bakery, florist, grocery]
  app: [shop, storefront, menu]
  port: [3000, 8080, 9000]
