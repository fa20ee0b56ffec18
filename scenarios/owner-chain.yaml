# yaml-language-server: $schema=../docs/scenario.schema.json
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: owner-chain
  description: A Deployment is deleted and orphans its ReplicaSet, adopts it again, and is deleted with all that it owns.
  labels: {suite: flow, topic: owners}
spec:
  question: What happens to the pods when their Deployment is deleted with --cascade=orphan, and without it?
  answer: >-
    With it, the ReplicaSet only loses its owner reference: the pods keep running, and a new Deployment adopts the
    ReplicaSet. Without it, the garbage collector deletes the ReplicaSet and then the pods.
  applyMode: kubectl
  seed: 1
  times: [real, virtual]
  cluster: {nodes: 3}
  setup:
  - apply:
      inline: &web
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web, labels: {app: web}}
        spec:
          replicas: 3
          selector: {matchLabels: {app: web}}
          template:
            metadata: {labels: {app: web}}
            spec: {containers: [{name: nginx, image: "nginx:1.26"}]}
  - wait: {object: deployment/default/web, rolledOut: true, within: 60s}
  - wait: {objects: pods, selector: app=web, expr: "objects.all(p, p.metadata.ownerReferences.exists(o, o.kind == 'ReplicaSet' && o.controller && o.blockOwnerDeletion))", within: 5s}
  - wait: {objects: replicasets, selector: app=web, count: 1, matches: {metadata: {ownerReferences: [{kind: Deployment, name: web, controller: true}]}}, within: 5s}
  steps:
  - delete: {object: deployment/default/web, propagationPolicy: Orphan}
  - wait: {object: deployment/default/web, absent: true, within: 60s}
  - wait: {objects: replicasets, selector: app=web, count: 1, matches: {metadata: {ownerReferences: null}}, within: 30s}
  - assert: {objects: pods, selector: app=web, count: 3, condition: Ready}
  - apply: {inline: *web}
  - wait: {objects: replicasets, selector: app=web, count: 1, matches: {metadata: {ownerReferences: [{kind: Deployment, name: web, controller: true}]}}, within: 30s}
  - wait: {object: deployment/default/web, condition: Available, within: 30s}
  - wait: {object: deployment/default/web, rolledOut: true, within: 5s}
  - delete: {object: deployment/default/web}
  - wait: {object: deployment/default/web, absent: true, within: 5s}
  - wait: {objects: replicasets, selector: app=web, count: 0, within: 60s}
  - wait: {objects: pods, selector: app=web, count: 0, within: 120s}
