title: No pod without the scanner's approval
level: advanced
minutes: 12
points: 10
kubeadm: true
tracks:
- {exam: cks, domain: supply-chain, objective: registries}
variables:
  scanner: [scanner, inspector, gatehouse]
