title: "Predict, then play: a node goes silent"
level: intermediate
minutes: 5
points: 10
tracks:
- {exam: kcna, domain: architecture, objective: resilience}
variables:
  pod: [castaway, stranded, islander]
