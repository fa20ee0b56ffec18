title: Give an application a disk
level: intermediate
minutes: 10
points: 10
tracks:
- {exam: cka, domain: storage, objective: classes}
- {exam: ckad, domain: design, objective: volumes}
variables:
  ns: [clinic, school, library]
  app: [records, notes, uploads]
  class: [durable, vault, keeper]
  size: {from: 2, to: 9}
