# yaml-language-server: $schema=../docs/scenario.schema.json
# Runs kubectl against the cluster, as a user would, with its own kubeconfig and directory. Real time only; needs
# kubectl in $PATH.
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: kubectl-session
  description: kubectl lists the nodes of a pool, creates a pod and deletes it.
  labels: {suite: flow, needs: kubectl, topic: control-plane}
spec:
  question: On which node does a pod run that kubectl creates with a nodeSelector for zone b?
  answer: >-
    On worker-2, the only node with that label. kubectl only sends the pod to the API server; the scheduler chooses the
    node.
  times: [real]
  cluster:
    nodePools:
    - {name: worker, count: 2, zones: [a, b], labels: {disk: ssd}}
  steps:
  - exec:
      command: [kubectl, get, nodes, --selector, disk=ssd, --output, name]
      within: 30s
      stdout: {equals: "node/worker-1\nnode/worker-2"}
  - exec:
      command: [kubectl, get, nodes, --label-columns, topology.kubernetes.io/zone, --no-headers]
      within: 30s
      stdout: {matches: "worker-2 +Ready .* b\n"}
  - exec:
      command: [kubectl, create, --filename, "-"]
      stdin: |
        apiVersion: v1
        kind: Pod
        metadata: {name: web}
        spec:
          nodeSelector: {topology.kubernetes.io/zone: b}
          containers: [{name: nginx, image: "nginx:1.27"}]
      within: 30s
      stdout: {equals: pod/web created}
  - exec: {command: [kubectl, wait, --for=condition=Ready, pod/web, --timeout=30s], within: 40s, stdout: {contains: condition met}}
  - assert: {object: pod/default/web, matches: {spec: {nodeName: worker-2}}}
  - exec: {command: [kubectl, get, pod, nobody], within: 30s, exitCode: 1, stderr: {contains: 'pods "nobody" not found'}}
  - exec: {command: [kubectl, delete, pod, web, --grace-period=1], within: 60s, stdout: {contains: '"web" deleted'}}
  - assert: {object: pod/default/web, absent: true}
