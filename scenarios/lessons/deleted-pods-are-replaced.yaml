# yaml-language-server: $schema=../../docs/scenario.schema.json
# Misunderstanding: deleting the pods of a Deployment gets rid of them, and a deleted pod comes back. Truth: the
# Deployment replaces them at once by new pods with other names. A pod that nobody owns is gone for good.
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: deleted-pods-are-replaced
  description: Deleted pods of a Deployment are replaced by new ones; a bare pod is not.
  labels: {suite: lessons}
spec:
  applyMode: kubectl
  times: [virtual]
  cluster: {nodes: 1}
  steps:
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
  - wait: {objects: pods, condition: Ready, count: 3, within: 60s}
  - assert: {events: {reason: SuccessfulCreate, message: "Created pod: web-", count: 2}}
  - delete: {objects: pods, selector: app=web}
  - delete: {object: pod/default/alone}
  - name: there are two more pods, with other names
    wait: {events: {reason: SuccessfulCreate, message: "Created pod: web-", count: 4}, within: 5s}
  - wait: {objects: pods, selector: app=web, condition: Ready, matches: {metadata: {deletionTimestamp: null}}, count: 2, within: 60s}
  - wait: {object: pod/default/alone, absent: true, within: 60s}
  - sleep: 10m
  - assert: {object: pod/default/alone, absent: true}
  - name: the way to get rid of the pods
    delete: {object: deployment/default/web}
  - wait: {objects: pods, count: 0, within: 60s}
