# yaml-language-server: $schema=../docs/scenario.schema.json
# Only one node has large GPUs, two of them. Three pods each claim one, so the third waits until another has gone.
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: devices
  description: Pods claim GPUs by their attributes, and one waits until a GPU is free.
  labels: {suite: scheduling}
spec:
  applyMode: kubectl
  seed: 1
  times: [real, virtual]
  cluster:
    nodePools:
    - {name: small, count: 1, devices: [{driver: gpu.example.com, count: 4, capacity: {memory: 16Gi}}]}
    - {name: large, count: 1, devices: [{driver: gpu.example.com, count: 2, capacity: {memory: 80Gi}}]}
  steps:
  - apply:
      inline:
      - apiVersion: resource.k8s.io/v1
        kind: ResourceClaimTemplate
        metadata: {name: large-gpu}
        spec:
          spec:
            devices:
              requests:
              - name: gpu
                exactly:
                  deviceClassName: gpu.example.com
                  selectors:
                  - cel: {expression: 'device.capacity["gpu.example.com"].memory.isGreaterThan(quantity("40Gi"))'}
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: train}
        spec:
          replicas: 2
          selector: {matchLabels: {app: train}}
          template:
            metadata: {labels: {app: train}}
            spec: &with-gpu
              resourceClaims: [{name: gpu, resourceClaimTemplateName: large-gpu}]
              containers: [{name: nginx, image: "nginx:1.27", resources: {claims: [{name: gpu}]}}]
  - wait: {objects: pods, count: 2, condition: Ready, matches: {spec: {nodeName: large-1}}, within: 60s}
  - name: a third pod wants a large GPU
    apply: {inline: {apiVersion: v1, kind: Pod, metadata: {name: late}, spec: *with-gpu}}
  - wait: {object: pod/default/late, event: {reason: FailedScheduling, message: cannot allocate all claims}, within: 30s}
  - scale: {object: deployment/default/train, replicas: 1}
  - wait: {object: pod/default/late, condition: Ready, matches: {spec: {nodeName: large-1}}, within: 60s}
  - name: the claim of the deleted pod is gone
    wait: {objects: resourceclaims, count: 2, within: 30s}
