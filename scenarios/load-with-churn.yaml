# yaml-language-server: $schema=../docs/scenario.schema.json
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: load-with-churn
  description: A Deployment is scaled while many short-lived pods are created and deleted.
  labels: {suite: workloads, topic: control-plane}
spec:
  question: Does a Deployment have to wait for its new pods while many short-lived pods come and go?
  answer: >-
    No. The scheduler and the kubelets handle each pod as it comes, so the new replicas are Ready within seconds, while
    the load goes on.
  seed: 1
  times: [real, virtual]
  cluster:
    nodePools:
    - {name: big, count: 2, capacity: {cpu: 16, memory: 64Gi}, labels: {size: big}}
    - name: batch
      count: 2
      capacity: {cpu: 8, memory: 16Gi, pods: 60}
      labels: {size: small}
      taints: [{key: dedicated, value: batch, effect: NoSchedule}]
  templates:
    job:
      apiVersion: v1
      kind: Pod
      metadata: {labels: {app: job}}
      spec:
        terminationGracePeriodSeconds: 2
        tolerations: [{key: dedicated, operator: Equal, value: batch, effect: NoSchedule}]
        nodeSelector: {size: small}
        containers: [{name: main, image: "busybox:1.36", command: [sleep, "3600"], resources: {requests: {cpu: 100m}}}]
    web:
      apiVersion: apps/v1
      kind: Deployment
      spec:
        replicas: 1
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: nginx, image: "nginx:1.27"}]}
  setup:
  - create: {template: web, name: web, set: {spec.replicas: 3}}
  - wait: {object: deployment/default/web, rolledOut: true, within: 60s}
  steps:
  - load: {template: job, rate: 2/s, distribution: poisson, for: 20s, lifetime: 6s±3s, background: true}
  - at: 8s
    scale: {object: deployment/default/web, replicas: 12}
  - wait: {object: deployment/default/web, rolledOut: true, within: 60s}
  - wait: {objects: pods, selector: app=web, count: 0, matches: {spec: {nodeName: batch-1}}, within: 5s}
  - at: 40s
    wait: {objects: pods, selector: app=job, count: 0, within: 60s}
  - wait: {object: deployment/default/web, rolledOut: true, within: 5s}
