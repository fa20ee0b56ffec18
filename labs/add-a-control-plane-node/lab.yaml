title: Add a second control-plane node
level: advanced
minutes: 10
points: 10
kubeadm: true
tracks:
- {exam: cka, domain: architecture, objective: installation}
- {exam: cka, domain: architecture, objective: kubeadm}
