apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: important-pod-waits
  description: Batch work fills the cluster, and the class of the important pod forbids preemption.
spec:
  cluster: {nodes: 2}
  steps:
  - apply: {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: high}, value: 1000, preemptionPolicy: Never}
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: batch}
      spec:
        replicas: 4
        selector: {matchLabels: {app: batch}}
        template:
          metadata: {labels: {app: batch}}
          spec:
            containers: [{name: main, image: "nginx:1.27", resources: {requests: {cpu: 1800m}}}]
  - sleep: 5m
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: {{app}}}
      spec:
        replicas: 1
        selector: {matchLabels: {app: {{app}}}}
        template:
          metadata: {labels: {app: {{app}}}}
          spec:
            priorityClassName: high
            containers: [{name: main, image: "nginx:1.27", resources: {requests: {cpu: "2"}}}]
  - sleep: 5m
  - assert: {objects: pods, selector: app={{app}}, condition: PodScheduled=False, count: 1}
