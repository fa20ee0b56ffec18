# Misunderstanding: a rollout replaces all pods at once, or one by one. Truth: maxSurge and maxUnavailable limit it.
# Both are 25 % by default; maxSurge is rounded up, maxUnavailable down. With minReadySeconds a new pod counts only
# after it has been ready for that long.
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: rollout-keeps-its-limits
  description: Deployments of 3, 4 and 10 pods roll out within maxSurge and maxUnavailable, and a fourth one rolls out slowly.
  labels: {suite: lessons}
spec:
  times: [virtual]
  cluster: {nodes: 3, pace: unlimited}
  templates:
    web:
      apiVersion: apps/v1
      kind: Deployment
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: nginx, image: "nginx:1.26"}]}
  steps:
  - create: {template: web, name: three, count: 1, set: {spec.replicas: 3, spec.selector.matchLabels.app: three, spec.template.metadata.labels.app: three}}
  - create: {template: web, name: four, count: 1, set: {spec.replicas: 4, spec.selector.matchLabels.app: four, spec.template.metadata.labels.app: four}}
  - create: {template: web, name: ten, count: 1, set: {spec.replicas: 10, spec.selector.matchLabels.app: ten, spec.template.metadata.labels.app: ten}}
  - create: {template: web, name: slow, count: 1, set: {spec.replicas: 3, spec.minReadySeconds: 30, spec.selector.matchLabels.app: slow, spec.template.metadata.labels.app: slow}}
  - wait: {objects: deployments, condition: Available, count: 4, within: 2m}
  - wait: {objects: pods, condition: Ready, count: 20, within: 2m}
  # Pods that are being deleted do not count. The limit binds the replicas of the ReplicaSets: under faults or a rate limit,
  # the old one may delete its pods after the new one has created some.
  - underFaults: false
    never: {objects: pods, selector: app=three, matches: {metadata: {deletionTimestamp: null}}, count: {$gt: 4}}
  - underFaults: false
    never: {objects: pods, selector: app=four, matches: {metadata: {deletionTimestamp: null}}, count: {$gt: 5}}
  - underFaults: false
    never: {objects: pods, selector: app=ten, matches: {metadata: {deletionTimestamp: null}}, count: {$gt: 13}}
  - always: {noDowntime: {selector: app=three, minReady: 3}}
  - always: {noDowntime: {selector: app=four, minReady: 3}}
  - always: {noDowntime: {selector: app=ten, minReady: 8}}
  - eventually: {objects: pods, selector: app=ten, matches: {metadata: {deletionTimestamp: null}}, count: 13}
  - patch: {object: deployment/default/three, with: {spec: {template: {spec: {containers: [{name: nginx, image: "nginx:1.27"}]}}}}}
  - patch: {object: deployment/default/four, with: {spec: {template: {spec: {containers: [{name: nginx, image: "nginx:1.27"}]}}}}}
  - patch: {object: deployment/default/ten, with: {spec: {template: {spec: {containers: [{name: nginx, image: "nginx:1.27"}]}}}}}
  - wait: {object: deployment/default/three, matches: {status: {observedGeneration: 2, replicas: 3, updatedReplicas: 3, availableReplicas: 3}}, within: 2m}
  - wait: {object: deployment/default/four, matches: {status: {observedGeneration: 2, replicas: 4, updatedReplicas: 4, availableReplicas: 4}}, within: 2m}
  - wait: {object: deployment/default/ten, matches: {status: {observedGeneration: 2, replicas: 10, updatedReplicas: 10, availableReplicas: 10}}, within: 2m}
  - patch: {object: deployment/default/slow, with: {spec: {template: {spec: {containers: [{name: nginx, image: "nginx:1.27"}]}}}}}
  - name: three pods, one after the other, each ready for 30 s
    wait: {object: deployment/default/slow, matches: {status: {observedGeneration: 2, replicas: 3, updatedReplicas: 3, availableReplicas: 3}}, notBefore: 90s, within: 2m}
