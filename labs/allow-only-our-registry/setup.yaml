apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: allow-only-our-registry
  description: Two namespaces for production and one for experiments, without any policy.
spec:
  cluster: {nodes: 1}
  steps:
  - apply:
    - {apiVersion: v1, kind: Namespace, metadata: {name: "{{ns}}", labels: {stage: production}}}
    - {apiVersion: v1, kind: Namespace, metadata: {name: accounts, labels: {stage: production}}}
    - {apiVersion: v1, kind: Namespace, metadata: {name: playground, labels: {stage: test}}}
  - sleep: 1m
  - assert: {objects: validatingadmissionpolicies, count: 0}
