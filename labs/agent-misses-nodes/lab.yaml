title: An agent is missing on some nodes
level: intermediate
minutes: 7
points: 10
tracks:
- {exam: cka, domain: workloads, objective: scheduling}
- {exam: ckad, domain: design, objective: workloads}
variables:
  ns: [monitoring, logging, security]
  app: [collector, scanner, probe]
  team: [research, video, search]
