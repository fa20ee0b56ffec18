title: One base, and a variant for production
level: beginner
minutes: 9
points: 10
tracks:
- {exam: ckad, domain: deployment, objective: kustomize}
- {exam: kcna, domain: delivery, objective: releases}
variables:
  app: [shop, blog, wiki]
  replicas: {from: 2, to: 4}
  level: [warn, error]
