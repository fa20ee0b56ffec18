# Five pods are created at once, and four of them fill the node. The fifth must wait until one of them is deleted.
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: full-node
  description: A node takes only as many pods as fit; a waiting pod follows when another one is deleted.
  labels: {suite: mistakes}
spec:
  seed: 1
  times: [virtual]
  cluster: {nodes: 1, pace: unlimited}  # so that the next attempt begins before a binding is seen
  steps:
  - wait: {objects: nodes, condition: Ready, count: 1, within: 60s}
  - wait: {object: serviceaccount/default/default, within: 60s}
  - barrier: {quiet: 500ms, within: 60s}
  - apply:
      inline:
      - {apiVersion: v1, kind: Pod, metadata: {name: one, labels: {app: web}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: app, image: "nginx:1.27", resources: {requests: {cpu: "1"}}}]}}
      - {apiVersion: v1, kind: Pod, metadata: {name: two, labels: {app: web}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: app, image: "nginx:1.27", resources: {requests: {cpu: "1"}}}]}}
      - {apiVersion: v1, kind: Pod, metadata: {name: three, labels: {app: web}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: app, image: "nginx:1.27", resources: {requests: {cpu: "1"}}}]}}
      - {apiVersion: v1, kind: Pod, metadata: {name: four, labels: {app: web}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: app, image: "nginx:1.27", resources: {requests: {cpu: "1"}}}]}}
      - {apiVersion: v1, kind: Pod, metadata: {name: five, labels: {app: web}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: app, image: "nginx:1.27", resources: {requests: {cpu: "1"}}}]}}
  - wait: {objects: pods, selector: app=web, count: 4, condition: Ready, within: 60s}
  - wait: {objects: pods, selector: app=web, count: 1, condition: PodScheduled=False, within: 10s}
  - delete: {object: pod/default/one}
  - wait: {objects: pods, selector: app=web, count: 0, condition: PodScheduled=False, within: 90s}
