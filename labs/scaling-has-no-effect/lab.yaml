title: A Deployment ignores its replicas
level: intermediate
minutes: 7
points: 10
kubeadm: true
tracks:
- {exam: cka, domain: troubleshooting, objective: components}
- {exam: kcna, domain: fundamentals, objective: components}
variables:
  ns: [harbour, market, garden]
  app: [catalog, booking, gallery]
  replicas: {from: 2, to: 3}
  typo: [controller-manger.conf, controllermanager.conf, controller-manager.config]
