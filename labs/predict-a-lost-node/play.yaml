apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: predict-a-lost-node
  description: The pod of a silent node is deleted after minutes, and disappears only when the node is back.
spec:
  cluster: {nodes: 2}
  steps:
  - name: The pod is created
    apply:
      apiVersion: v1
      kind: Pod
      metadata: {name: {{pod}}}
      spec: {nodeName: node-1, containers: [{name: web, image: "nginx:1.27"}]}
  - name: It runs on node-1
    wait: {object: pod/{{pod}}, condition: Ready, within: 30s}
  - name: The kubelet of node-1 stops reporting
    node: {stop: node-1}
  - name: Ten seconds later, nobody has noticed
    sustained: {object: node/node-1, condition: Ready, for: 10s, within: 15s}
  - name: The heartbeats are overdue; the node becomes NotReady
    wait: {object: node/node-1, condition: Ready=Unknown, within: 1m}
  - name: The pod tolerates that for five minutes; then it is deleted
    wait: {object: pod/{{pod}}, shows: {STATUS: Terminating}, notBefore: 4m50s, within: 6m}
  - name: No kubelet confirms its end, so it stays Terminating
    sustained: {object: pod/{{pod}}, shows: {STATUS: Terminating}, for: 4m, within: 5m}
  - name: The kubelet comes back
    node: {start: node-1}
  - name: It stops the container and removes the pod; no controller replaces it
    wait: {objects: pods, count: 0, within: 1m}
