apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: predict-a-start
  description: A pod is stored, gets a node, runs its init container, and becomes ready.
spec:
  cluster: {nodes: 1}
  steps:
  - name: The API server stores the pod and answers "created"
    apply:
      apiVersion: v1
      kind: Pod
      metadata: {name: {{pod}}}
      spec:
        initContainers: [{name: prepare, image: "busybox:1.36", command: [sleep, "{{seconds}}"]}]
        containers: [{name: web, image: "nginx:1.27"}]
  - name: The scheduler chooses a node, and tells only the API server
    wait: {object: pod/{{pod}}, condition: PodScheduled, within: 10s}
  - name: The kubelet sees the pod in its watch and starts prepare; the phase is still Pending
    wait: {object: pod/{{pod}}, matches: {status: {phase: Pending, initContainerStatuses: [{state: {running: {$exists: true}}}]}}, within: 30s}
  - name: After {{seconds}} seconds, prepare has finished
    wait: {object: pod/{{pod}}, condition: Initialized, within: 60s}
  - name: Only now web starts; the pod is Running and ready
    wait: {object: pod/{{pod}}, condition: Ready, within: 30s}
