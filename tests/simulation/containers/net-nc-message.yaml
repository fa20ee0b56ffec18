apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: net-nc-message
  description: One container sends a line to another over localhost.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: chat}
        spec:
          containers:
          - {name: listener, image: "busybox:1.36", command: [sh, -c], args: ["while true; do nc -l -p 5000; done"]}
          - name: sender
            image: "busybox:1.36"
            command: [sh, -c]
            args: ["sleep 5; echo hello | nc -w 1 127.0.0.1 5000; sleep 3600"]
  - wait: {object: pod/default/chat, condition: Ready, within: 60s}
  - wait: {logs: {pod: chat, equals: hello}, within: 20s}
