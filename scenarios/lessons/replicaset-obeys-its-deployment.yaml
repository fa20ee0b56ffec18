# yaml-language-server: $schema=../../docs/scenario.schema.json
# Misunderstanding: a ReplicaSet of a Deployment can be scaled or deleted by hand. Truth: the Deployment undoes it at
# once. But look at the ReplicaSet when pods are missing: the reason, such as an exhausted quota, is in its events,
# not in those of the Deployment.
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: replicaset-obeys-its-deployment
  description: A Deployment undoes changes to its ReplicaSet; a quota stops new pods, and only the ReplicaSet has events about it.
  labels: {suite: lessons}
spec:
  applyMode: kubectl
  times: [virtual]
  cluster: {nodes: 1}
  steps:
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        replicas: 2
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: nginx, image: "nginx:1.27"}]}
  - wait: {object: deployment/default/web, shows: {READY: 2/2}, within: 60s}
  - scale: {object: replicaset/default/web-5974c5bb9c, replicas: 5}
  - wait: {object: deployment/default/web, event: {reason: ScalingReplicaSet, message: Scaled down replica set web-5974c5bb9c from 5 to 2}, within: 10s}
  - wait: {objects: pods, selector: app=web, count: 2, within: 60s}
  - assert: {object: replicaset/default/web-5974c5bb9c, shows: {DESIRED: 2}}
  - delete: {object: replicaset/default/web-5974c5bb9c}
  - wait: {object: replicaset/default/web-5974c5bb9c, shows: {DESIRED: 2, READY: 2}, within: 60s}
  - wait: {objects: pods, selector: app=web, count: 2, within: 60s}
  - apply: {apiVersion: v1, kind: ResourceQuota, metadata: {name: few}, spec: {hard: {pods: "2"}}}
  - wait: {object: resourcequota/default/few, matches: {status: {used: {pods: "2"}}}, within: 30s}
  - scale: {object: deployment/default/web, replicas: 3}
  - wait:
      object: replicaset/default/web-5974c5bb9c
      event: {reason: FailedCreate, message: 'is forbidden: exceeded quota: few, requested: pods=1, used: pods=2, limited: pods=2'}
      within: 30s
  - assert: {object: deployment/default/web, event: {reason: FailedCreate, count: 0}}
  - assert: {object: deployment/default/web, shows: {READY: 2/3}, condition: ReplicaFailure}
  - scale: {object: deployment/default/web, replicas: 2}
  - wait: {object: deployment/default/web, shows: {READY: 2/2}, matches: {status: {observedGeneration: 3}}, within: 30s}
