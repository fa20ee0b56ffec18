# yaml-language-server: $schema=../docs/scenario.schema.json
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: devices
  description: Pods claim GPUs by their attributes, and one waits until a GPU is free.
  labels: {suite: scheduling, topic: scheduling}
spec:
  question: What happens to a pod that claims a large GPU when only small ones are free?
  answer: >-
    It stays Pending, because the scheduler can allocate its claim on no node. When another pod goes, that pod's GPU is
    released, and the waiting pod gets it.
  applyMode: kubectl
  seed: 1
  times: [real, virtual]
  cluster:
    nodePools:
    - {name: small, count: 1, devices: [{driver: gpu.example.com, count: 4, capacity: {memory: 16Gi}}]}
    - {name: large, count: 1, devices: [{driver: gpu.example.com, count: 2, capacity: {memory: 80Gi}}]}
  setup:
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
  # All pods are Ready, or one for each large GPU.
  - wait: {object: deployment/default/train, expr: "self.status.readyReplicas == self.spec.replicas || self.status.readyReplicas == 2", within: 60s}
  - wait: {objects: pods, count: 0, matches: {spec: {nodeName: small-1}}, within: 5s}
  steps:
  - name: a third pod claims a GPU with more than 40Gi
    apply: {inline: {apiVersion: v1, kind: Pod, metadata: {name: late}, spec: *with-gpu}}
  - wait: {object: pod/default/late, matches: {status: {conditions: [{type: PodScheduled}]}}, within: 30s}
  - eventually: {object: pod/default/late, event: {reason: FailedScheduling, message: cannot allocate all claims}}
  - scale: {object: deployment/default/train, replicas: 1}
  - wait: {object: pod/default/late, condition: Ready, matches: {spec: {nodeName: large-1}}, within: 60s}
  - wait: {objects: resourceclaims, count: 2, within: 30s}
