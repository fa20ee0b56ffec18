title: Too many people can become root on a node
level: intermediate
minutes: 8
points: 10
tracks:
- {exam: cks, domain: system, objective: privileges}
variables:
  operator: [mara, tomas, ines]
  former: [felix, noor, piet]
