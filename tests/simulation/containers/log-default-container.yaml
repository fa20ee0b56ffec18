apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: log-default-container
  description: An annotation chooses the container for logs and exec.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: two, annotations: {kubectl.kubernetes.io/default-container: app}}
        spec:
          containers:
          - {name: proxy, image: "busybox:1.36", command: [sh, -c], args: ["echo proxy; sleep 3600"]}
          - {name: app, image: "busybox:1.36", command: [sh, -c], args: ["echo app; touch /tmp/app; sleep 3600"]}
  - wait: {object: pod/default/two, condition: Ready, within: 60s}
  - wait: {logs: {pod: two, equals: app}, within: 5s}
  - exec-in: {pod: two, command: [ls, /tmp], stdout: {equals: app}}
  - exec-in: {pod: two, container: proxy, command: [ls, /tmp], stdout: {equals: ""}}
