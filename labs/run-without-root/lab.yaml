title: Take root away from an application
level: intermediate
minutes: 8
points: 10
tracks:
- {exam: ckad, domain: environment, objective: security}
- {exam: kcna, domain: orchestration, objective: security}
variables:
  ns: [billing, search, travel]
  uid: [10001, 12000, 20500]
  gid: [3000, 4000, 5000]
