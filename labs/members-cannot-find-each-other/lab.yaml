title: Members cannot find each other
level: intermediate
minutes: 7
points: 10
tracks:
- {exam: cka, domain: networking, objective: dns}
- {exam: cka, domain: networking, objective: pods}
- {exam: ckad, domain: networking, objective: services}
variables:
  ns: [events, metrics, sessions]
  app: [broker, ring, quorum]
  peers: [peers, members, mesh]
