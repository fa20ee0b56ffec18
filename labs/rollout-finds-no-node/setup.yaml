apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: rollout-finds-no-node
  description: Two replicas must not share a node, there are two nodes, and the rollout wants to add a pod first.
spec:
  cluster: {nodes: 2}
  steps:
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: {{app}}}
      spec:
        replicas: 2
        selector: {matchLabels: {app: {{app}}}}
        template:
          metadata: {labels: {app: {{app}}}}
          spec:
            affinity:
              podAntiAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: {{app}}}}}
            containers: [{name: main, image: "nginx:1.26"}]
  - sleep: 5m
  - patch: {object: deployment/default/{{app}}, with: {spec: {template: {spec: {containers: [{name: main, image: "nginx:1.27"}]}}}}}
  - sleep: 8m
  - assert: {objects: pods, condition: PodScheduled=False, count: 1}
