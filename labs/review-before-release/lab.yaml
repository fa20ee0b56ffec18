title: Review a Dockerfile and a manifest before they ship
level: intermediate
minutes: 9
points: 10
tracks:
- {exam: cks, domain: supply-chain, objective: analysis}
variables:
  app: [invoices, tickets, parcels]
  uid: [10001, 12000, 20500]
  password: [tulip-4711, maple-0815, cedar-2342]
