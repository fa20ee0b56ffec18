title: Are these the programs that were released?
level: beginner
minutes: 5
points: 10
tracks:
- {exam: cks, domain: setup, objective: binaries}
variables:
  first: [kubelet, kubeadm, kube-proxy]
  second: [kubectl, kube-scheduler, kube-apiserver]
