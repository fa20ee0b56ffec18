# yaml-language-server: $schema=../../docs/scenario.schema.json
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: rollout-keeps-its-limits
  description: A Deployment of 10 pods rolls out within its maxSurge and maxUnavailable.
  labels: {suite: lessons, topic: deployments}
spec:
  question: How many pods does a rollout of 10 replicas add and take away at a time?
  answer: >-
    maxSurge and maxUnavailable decide, both 25% by default. The first is rounded up to 3 and the second down to 2, so
    there are at most 13 pods, and at least 8 are available.
  times: [virtual]
  cluster: {nodes: 3}
  setup:
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        replicas: 10
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: nginx, image: "nginx:1.26"}]}
  - wait: {object: deployment/default/web, rolledOut: true, within: 2m}
  steps:
  # Pods that are being deleted do not count. The limit binds the replicas of the ReplicaSets: under faults, the old one
  # may delete its pods after the new one has created some.
  - underFaults: false
    never: {objects: pods, selector: app=web, matches: {metadata: {deletionTimestamp: null}}, count: {$gt: 13}}
  - always: {noDowntime: {selector: app=web, minReady: 8}}
  - patch: {object: deployment/default/web, with: {spec: {template: {spec: {containers: [{name: nginx, image: "nginx:1.27"}]}}}}}
  - underFaults: false
    eventually: {objects: pods, selector: app=web, matches: {metadata: {deletionTimestamp: null}}, count: 13}
  - wait: {object: deployment/default/web, rolledOut: true, matches: {status: {observedGeneration: 2}}, within: 2m}
