title: Record who touches Secrets and Deployments
level: advanced
minutes: 14
points: 10
kubeadm: true
tracks:
- {exam: cks, domain: runtime, objective: audit}
variables:
  ns: [billing, search, travel]
  days: [7, 14, 30]
