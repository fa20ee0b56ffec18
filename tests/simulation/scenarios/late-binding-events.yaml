# The scheduler gets no responses to its bindings, and the watch events of the bound pods are late. It tries to bind the
# pods again, one of them to another node because its own is cordoned by then. The hub must refuse that.
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: late-binding-events
  description: A pod is bound only once, even if the scheduler does not know of the binding.
  labels: {suite: mistakes}
spec:
  seed: 1
  times: [virtual]
  cluster: {nodes: 3}
  steps:
  - wait: {objects: nodes, condition: Ready, count: 3, within: 60s}
  - wait: {object: serviceaccount/default/default, within: 60s}
  - barrier: {quiet: 500ms, within: 60s}
  - fault: {api: scheduler, kind: lost-reply, resource: pods, for: 32s}
  - fault: {watch: scheduler, kind: stale, resource: pods, events: 100, by: 20s, for: 60s}
  - apply:
      inline:
      - {apiVersion: v1, kind: Pod, metadata: {name: one, labels: {app: web}}, spec: {containers: [{name: app, image: "nginx:1.27"}]}}
      - {apiVersion: v1, kind: Pod, metadata: {name: two, labels: {app: web}}, spec: {containers: [{name: app, image: "nginx:1.27"}]}}
      - {apiVersion: v1, kind: Pod, metadata: {name: three, labels: {app: web}}, spec: {containers: [{name: app, image: "nginx:1.27"}]}}
  - wait: {object: pod/default/one, condition: PodScheduled, within: 30s}
  - patch: {object: node/node-1, with: {spec: {unschedulable: true}}}
  - wait: {objects: pods, selector: app=web, count: 3, condition: Ready, within: 90s}
  - sleep: 20s
