title: Upgrade to Kubernetes 1.36
level: intermediate
minutes: 10
points: 10
kubeadm: true
kubernetesVersion: "1.35"
tracks:
- {exam: cka, domain: architecture, objective: maintenance}
