title: A server restarts without an error
level: intermediate
minutes: 8
points: 10
tracks:
- {exam: cka, domain: workloads, objective: healing}
- {exam: ckad, domain: observability, objective: probes}
variables:
  ns: [library, archive, museum]
  app: [finder, lookup, guide]
