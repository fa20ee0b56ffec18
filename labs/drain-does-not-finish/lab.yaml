title: A node cannot be emptied
level: intermediate
minutes: 7
points: 10
tracks:
- {exam: cka, domain: architecture, objective: maintenance}
variables:
  ns: [clinic, pharmacy, dispatch]
  app: [records, calendar, intake]
  node: [node-1, node-2]
