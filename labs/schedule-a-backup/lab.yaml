title: Schedule a nightly backup
level: beginner
minutes: 7
points: 10
tracks:
- {exam: ckad, domain: design, objective: workloads}
variables:
  ns: [archive, finance, library]
  hour: {from: 3, to: 5}
  zone: [Europe/Lisbon, Asia/Tokyo, America/Chicago]
  kept: {from: 4, to: 7}
