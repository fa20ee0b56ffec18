apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: probe-tcp
  description: A TCP probe succeeds once the script opens its port.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: app}
        spec:
          containers:
          - name: main
            image: "busybox:1.36"
            command: [sh, -c]
            args: ["sleep 20; while true; do echo hi | nc -l -p 9000; done"]
            readinessProbe: {tcpSocket: {port: 9000}, periodSeconds: 3}
  - wait: {object: pod/default/app, condition: Ready, notBefore: 20s, within: 60s}
  - wait: {object: pod/default/app, event: {reason: Unhealthy, message: connection refused}, within: 60s}
