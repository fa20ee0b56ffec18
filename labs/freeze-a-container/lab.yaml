title: Somebody has changed the files of a running server
level: intermediate
minutes: 8
points: 10
tracks:
- {exam: cks, domain: runtime, objective: immutability}
- {exam: ckad, domain: environment, objective: security}
- {exam: ckad, domain: design, objective: volumes}
variables:
  ns: [billing, search, travel]
  app: [shop, portal, booking]
