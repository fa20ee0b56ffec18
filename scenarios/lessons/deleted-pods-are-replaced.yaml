# yaml-language-server: $schema=../../docs/scenario.schema.json
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: deleted-pods-are-replaced
  description: Deleted pods of a Deployment are replaced by new ones; a bare pod is not.
  labels: {suite: lessons, topic: pods, featured: "true"}
spec:
  question: Does a deleted pod come back?
  answer: >-
    Never the same pod. If a ReplicaSet owns it, a new pod with another name takes its place at once; a pod that nobody
    owns is gone for good.
  applyMode: kubectl
  times: [virtual]
  cluster: {nodes: 1}
  setup:
  - apply:
      inline:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web}
        spec:
          replicas: 2
          selector: {matchLabels: {app: web}}
          template:
            metadata: {labels: {app: web}}
            spec: {containers: [{name: nginx, image: "nginx:1.27"}]}
      - {apiVersion: v1, kind: Pod, metadata: {name: alone}, spec: {containers: [{name: nginx, image: "nginx:1.27"}]}}
  - wait: {object: deployment/default/web, rolledOut: true, within: 60s}
  - wait: {object: pod/default/alone, condition: Ready, within: 60s}
  steps:
  - delete: {objects: pods, selector: app=web}
  - eventually: {events: {reason: SuccessfulCreate, message: "Created pod: web-", count: 4}}
  - wait: {object: deployment/default/web, rolledOut: true, within: 60s}
  - delete: {object: pod/default/alone}
  - wait: {object: pod/default/alone, absent: true, within: 60s}
  - sleep: 10m
  - assert: {object: pod/default/alone, absent: true}
