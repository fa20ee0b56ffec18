# yaml-language-server: $schema=../../docs/scenario.schema.json
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: bad-rollout-is-not-undone
  description: A rollout to a missing image stays stuck, long after its deadline.
  labels: {suite: lessons, topic: deployments, featured: "true"}
spec:
  question: Does Kubernetes roll back a rollout that fails?
  answer: >-
    No. After 10 minutes the Deployment only reports ProgressDeadlineExceeded. The rollout stays stuck, with the
    remaining old pods serving, until somebody undoes it.
  applyMode: kubectl
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  setup:
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        replicas: 4
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: nginx, image: "nginx:1.26"}]}
  - wait: {object: deployment/default/web, rolledOut: true, within: 60s}
  steps:
  - always: {noDowntime: {selector: app=web, minReady: 3}}
  - patch: {object: deployment/default/web, with: {spec: {template: {spec: {containers: [{name: nginx, image: "nginx:1.72"}]}}}}}
  - wait:
      object: deployment/default/web
      matches: {status: {conditions: [{type: Progressing, status: "False", reason: ProgressDeadlineExceeded, message: {$regex: '^ReplicaSet "web-.*" has timed out progressing.$'}}]}}
      notBefore: 599s  # the deadline counts from a time in whole seconds
      within: 610s
  - sleep: 5m
  - assert: {object: deployment/default/web, shows: {READY: 3/4, UP-TO-DATE: 2, AVAILABLE: 3}}
  - eventually: {objects: pods, selector: app=web, shows: {STATUS: {$in: [ErrImagePull, ImagePullBackOff]}}, count: 2}
