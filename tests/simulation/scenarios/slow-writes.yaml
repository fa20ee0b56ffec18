# The controller manager's writes for ReplicaSets take up to three seconds, and the pods change meanwhile. It must sync
# the ReplicaSets again afterwards.
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: slow-writes
  description: No change during a sync is forgotten.
  labels: {suite: mistakes}
spec:
  seed: 1
  times: [virtual]
  cluster: {nodes: 1}
  steps:
  - wait: {objects: nodes, condition: Ready, count: 1, within: 60s}
  - wait: {object: serviceaccount/default/default, within: 60s}
  - barrier: {quiet: 500ms, within: 60s}
  - apply:
      inline:
        apiVersion: apps/v1
        kind: ReplicaSet
        metadata: {name: web}
        spec:
          replicas: 3
          selector: {matchLabels: {app: web}}
          template:
            metadata: {labels: {app: web}}
            spec: {terminationGracePeriodSeconds: 1, containers: [{name: app, image: "nginx:1.27"}]}
  - wait: {objects: pods, selector: app=web, count: 3, condition: Ready, within: 60s}
  - fault: {api: controller-manager, kind: delay, resource: replicasets, by: 3s, for: 40s}
  - delete: {objects: pods, selector: app=web}
  - sleep: 4s
  - scale: {object: replicaset/default/web, replicas: 5}
  - sleep: 5s
  - scale: {object: replicaset/default/web, replicas: 2}
  - wait: {objects: pods, selector: app=web, count: 2, condition: Ready, within: 60s}
  - heal: {within: 120s}
