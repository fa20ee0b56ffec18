apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: pods-keep-crashing
  description: One container has a typo in its command; another needs more memory than its limit.
spec:
  cluster:
    nodes: 1
    behaviours: [{image: "acme/{{app}}:*", memory: {{need}}Mi}]
  steps:
  - apply: {apiVersion: v1, kind: Namespace, metadata: {name: {{ns}}}}
  - wait: {object: serviceaccount/{{ns}}/default, within: 60s}
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web, namespace: {{ns}}}
      spec:
        replicas: 1
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            containers:
            - name: web
              image: "nginx:1.27"
              command: [/usr/sbin/ngnix, -g, "daemon off;"]
              readinessProbe: {httpGet: {path: /, port: 80}, periodSeconds: 1}
  # With minReadySeconds, the moment between a start and its crash does not count as available.
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: {{app}}, namespace: {{ns}}}
      spec:
        replicas: 1
        minReadySeconds: 3
        selector: {matchLabels: {app: {{app}}}}
        template:
          metadata: {labels: {app: {{app}}}}
          spec:
            containers: [{name: app, image: "acme/{{app}}:1.8", resources: {limits: {memory: 64Mi}}}]
  - sleep: 14m
  - assert: {objects: pods, namespace: {{ns}}, shows: {RESTARTS: {$gte: 5}}, count: 2}
  - assert: {objects: pods, namespace: {{ns}}, matches: {status: {containerStatuses: [{lastState: {terminated: {reason: OOMKilled}}}]}}, count: 1}
