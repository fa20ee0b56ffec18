title: Helm says that another operation is in progress
level: intermediate
minutes: 8
points: 10
needs: [helm]
tracks:
- {exam: ckad, domain: deployment, objective: helm}
- {exam: kcna, domain: delivery, objective: debugging}
variables:
  ns: [billing, search, travel]
  app: [shop, portal, booking]
  other: [reports, archive, preview]
