title: The pods run, but get no traffic
level: beginner
minutes: 5
points: 10
tracks:
- {exam: cka, domain: networking, objective: services}
- {exam: ckad, domain: observability, objective: probes}
- {exam: kcna, domain: orchestration, objective: networking}
variables:
  ns: [school, campus, academy]
  app: [courses, timetable, wiki]
  path: [healthz, status, ping]
