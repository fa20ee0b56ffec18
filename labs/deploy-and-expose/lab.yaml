title: Put a web server online
level: beginner
minutes: 4
points: 10
tracks:
- {exam: cka, domain: networking, objective: services}
- {exam: ckad, domain: networking, objective: services}
- {exam: kcna, domain: delivery, objective: releases}
variables:
  ns: [launch, festival, campaign]
  app: [landing, signup, teaser]
  replicas: {from: 2, to: 4}
  port: [8000, 8080, 8888]
