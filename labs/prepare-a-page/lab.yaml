title: Write a pod whose containers share a file
level: intermediate
minutes: 8
points: 10
tracks:
- {exam: cka, domain: storage, objective: volumes}
- {exam: ckad, domain: design, objective: volumes}
- {exam: ckad, domain: design, objective: containers}
variables:
  ns: [cafe, bistro, diner]
  pod: [sign, notice, board]
  hour: {from: 6, to: 11}
