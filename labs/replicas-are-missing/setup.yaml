apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: replicas-are-missing
  description: A quota has room for only two pods with such large requests.
spec:
  cluster: {nodes: 1}
  steps:
  - apply: {apiVersion: v1, kind: Namespace, metadata: {name: {{ns}}}}
  - wait: {object: serviceaccount/{{ns}}/default, within: 60s}
  - apply:
      apiVersion: v1
      kind: ResourceQuota
      metadata: {name: team, namespace: {{ns}}}
      spec: {hard: {requests.memory: 512Mi}}
  - wait: {object: resourcequota/{{ns}}/team, matches: {status: {used: {requests.memory: "0"}}}, within: 30s}
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: {{app}}, namespace: {{ns}}}
      spec:
        replicas: 2
        strategy: {type: Recreate}
        selector: {matchLabels: {app: {{app}}}}
        template:
          metadata: {labels: {app: {{app}}}}
          spec:
            containers: [{name: web, image: "nginx:1.27", resources: {requests: {memory: 250Mi}}}]
  - sleep: 10m
  - scale: {object: deployment/{{ns}}/{{app}}, replicas: {{replicas}}}
  - sleep: 6m
  - assert: {object: deployment/{{ns}}/{{app}}, shows: {READY: 2/{{replicas}}}}
