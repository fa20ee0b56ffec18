# expect: KL301 11:18 the cluster has no node node-3
# meant: it has controlplane, node-1, node-2
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata: {name: worker-of-kubeadm}
spec:
  cluster: {kubeadm: true}
  steps:
  - assert: {object: node/controlplane, condition: Ready}
  - wait: {object: deployment/kube-system/coredns, condition: Available, within: 60s}
  - node: {stop: node-3}
