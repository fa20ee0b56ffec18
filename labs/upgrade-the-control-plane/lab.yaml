title: Upgrade the control plane
level: intermediate
minutes: 12
points: 10
kubeadm: true
kubernetesVersion: "1.35"
tracks:
- {exam: cka, domain: architecture, objective: maintenance}
- {exam: cks, domain: hardening, objective: upgrade}
variables:
  version: [1.35.1, 1.35.2]
