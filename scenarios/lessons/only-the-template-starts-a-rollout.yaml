# yaml-language-server: $schema=../../docs/scenario.schema.json
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: only-the-template-starts-a-rollout
  description: Scaling and labeling a Deployment start no rollout; the same label in its pod template does.
  labels: {suite: lessons, topic: deployments, featured: "true"}
spec:
  question: Which changes to a Deployment replace its pods?
  answer: >-
    Only changes to its pod template, however small. Scaling it, or labeling the Deployment itself, leaves the running
    pods alone.
  applyMode: kubectl
  times: [virtual]
  cluster: {nodes: 1}
  setup:
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        replicas: 2
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: nginx, image: "nginx:1.26"}]}
  - wait: {object: deployment/default/web, rolledOut: true, within: 60s}
  steps:
  - scale: {object: deployment/default/web, replicas: 3}
  - wait: {object: deployment/default/web, rolledOut: true, within: 60s}
  - patch: {object: deployment/default/web, with: {metadata: {labels: {team: shop}}}}
  - sleep: 1m
  - wait: {objects: replicasets, selector: app=web, count: 1, within: 1s}
  - wait: {events: {reason: SuccessfulCreate, count: 3}, within: 1s}
  - patch: {object: deployment/default/web, with: {spec: {template: {metadata: {labels: {team: shop}}}}}}
  - wait: {object: deployment/default/web, rolledOut: true, matches: {metadata: {annotations: {deployment.kubernetes.io/revision: "2"}}}, within: 2m}
  - wait: {objects: replicasets, selector: app=web, count: 2, within: 1s}
