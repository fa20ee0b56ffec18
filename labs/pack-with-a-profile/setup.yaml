apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: pack-with-a-profile
  description: Small pods are spread over all nodes, so that a large one fits nowhere; a second profile packs pods.
spec:
  cluster:
    nodes: 3
    components:
      scheduler:
        config:
          apiVersion: kubescheduler.config.k8s.io/v1
          kind: KubeSchedulerConfiguration
          profiles:
          - schedulerName: default-scheduler
          - schedulerName: bin-packing
            plugins: {score: {disabled: [{name: "*"}], enabled: [{name: NodeResourcesFit}]}}
            pluginConfig: [{name: NodeResourcesFit, args: {scoringStrategy: {type: MostAllocated}}}]
  steps:
  # Six workers fit on one node, so that replacements land beside the pods that are still terminating.
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: workers}
      spec:
        replicas: 3
        selector: {matchLabels: {app: workers}}
        template:
          metadata: {labels: {app: workers}}
          spec:
            containers: [{name: main, image: "nginx:1.27", resources: {requests: {cpu: 600m}}}]
  - sleep: 3m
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
            schedulerName: binpacking
            containers: [{name: main, image: "nginx:1.27", resources: {requests: {cpu: 3500m}}}]
  - sleep: 6m
  - assert: {placement: {selector: app=workers, differentNodes: true}}
  - assert: {objects: pods, matches: {status: {phase: Pending}}, count: 1}
