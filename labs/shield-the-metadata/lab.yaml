title: Any pod can fetch the credentials of its machine
level: intermediate
minutes: 9
points: 10
tracks:
- {exam: cks, domain: setup, objective: endpoints}
- {exam: cks, domain: setup, objective: policies}
- {exam: ckad, domain: networking, objective: policies}
variables:
  ns: [billing, search, travel]
  role: [backup, provisioner, registrar]
