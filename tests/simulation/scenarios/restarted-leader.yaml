# The scheduler is killed and started again at once. The new one must wait until the Lease of the old one has expired.
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: restarted-leader
  description: A restarted scheduler takes over the Lease.
  labels: {suite: mistakes}
spec:
  seed: 1
  times: [virtual]
  cluster: {nodes: 1}
  steps:
  - component: {kill: scheduler}
  - component: {start: scheduler}
  - wait: {object: lease/kube-system/kube-scheduler, matches: {spec: {leaseTransitions: {$gte: 1}}}, within: 60s}
