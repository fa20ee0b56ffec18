title: How many more replicas fit?
level: beginner
minutes: 6
points: 10
tracks:
- {exam: ckad, domain: environment, objective: resources}
- {exam: kcna, domain: fundamentals, objective: scheduling}
variables:
  app: [shop, blog, wiki]
