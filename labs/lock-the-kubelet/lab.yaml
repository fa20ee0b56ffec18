title: Any pod can ask the kubelet for all pods
level: advanced
minutes: 12
points: 10
kubeadm: true
tracks:
- {exam: cks, domain: setup, objective: endpoints}
- {exam: cks, domain: hardening, objective: access}
variables:
  ns: [monitoring, telemetry, observability]
  port: [10255, 10260, 11255]
