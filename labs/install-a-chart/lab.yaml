title: Install one release with Helm, and upgrade another
level: intermediate
minutes: 10
points: 10
needs: [helm]
kubeadm: true
tracks:
- {exam: ckad, domain: deployment, objective: helm}
- {exam: cka, domain: architecture, objective: packages}
- {exam: kcna, domain: delivery, objective: releases}
variables:
  ns: [billing, search, travel]
  release: [shop, portal, booking]
  replicas: {from: 2, to: 4}
  colour: [teal, amber, plum]
