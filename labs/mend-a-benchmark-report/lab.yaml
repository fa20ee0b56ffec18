title: The CIS benchmark reports six failures
level: intermediate
minutes: 12
points: 10
kubeadm: true
tracks:
- {exam: cks, domain: setup, objective: benchmark}
variables:
  worker: [node-1, node-2]
