title: "Predict, then play: health checks fail"
level: beginner
minutes: 4
points: 10
tracks:
- {exam: kcna, domain: orchestration, objective: networking}
- {exam: ckad, domain: observability, objective: probes}
variables:
  pod: [moody, tired, dizzy]
  failures: {from: 2, to: 4}
