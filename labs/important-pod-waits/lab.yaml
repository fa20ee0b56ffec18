title: An important pod waits behind batch work
level: intermediate
minutes: 8
points: 10
kubeadm: true
tracks:
- {exam: cka, domain: workloads, objective: scheduling}
- {exam: cka, domain: troubleshooting, objective: nodes}
variables:
  app: [payments, billing, alerts]
