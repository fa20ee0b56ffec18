title: "Predict, then play: a pod is deleted"
level: beginner
minutes: 4
points: 10
tracks:
- {exam: kcna, domain: fundamentals, objective: pods}
variables:
  pod: [stubborn, sleepy, lingerer]
  grace: [20, 45, 60]
