title: Only the addresses of pods work
level: intermediate
minutes: 8
points: 10
kubeadm: true
tracks:
- {exam: cka, domain: troubleshooting, objective: services}
- {exam: cka, domain: networking, objective: services}
variables:
  ns: [ferry, tram, metro]
  file: [configuration.conf, config.yaml, kube-proxy.conf]
