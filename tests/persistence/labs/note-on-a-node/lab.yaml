title: A note on a node
level: beginner
minutes: 1
points: 10
tracks:
- {exam: cka, domain: troubleshooting, objective: services}
