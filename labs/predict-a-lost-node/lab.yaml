title: "Predict, then play: a node goes silent"
level: intermediate
minutes: 5
points: 10
tracks:
- {exam: kcna, domain: architecture, objective: ecosystem}
variables:
  pod: [castaway, stranded, islander]
