# The kubelets are killed while one pod is running and another is being deleted. After their restart the first pod must
# go on running, and the other must be deleted.
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: kubelet-restart
  description: Restarted kubelets take over the pods that exist.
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
      - {apiVersion: v1, kind: Pod, metadata: {name: stays, labels: {app: web}}, spec: {containers: [{name: app, image: "nginx:1.27"}]}}
      - {apiVersion: v1, kind: Pod, metadata: {name: goes, labels: {app: web}}, spec: {terminationGracePeriodSeconds: 20, containers: [{name: app, image: "nginx:1.27"}]}}
  - wait: {objects: pods, selector: app=web, count: 2, condition: Ready, within: 60s}
  - always: {object: pod/default/stays, unchanged: [status.containerStatuses, status.podIP]}
  - delete: {object: pod/default/goes}
  - component: {kill: kubelet-sim}
  - sleep: 3s
  - component: {start: kubelet-sim}
  - wait: {object: pod/default/goes, absent: true, within: 90s}
  - assert: {object: pod/default/stays, matches: {status: {phase: Running}}}
