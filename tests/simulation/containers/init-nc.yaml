apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: init-nc
  description: An init container waits until a port is open, not only until the Service exists.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - {apiVersion: v1, kind: Service, metadata: {name: cache}, spec: {selector: {app: cache}, ports: [{port: 6379}]}}
      - apiVersion: v1
        kind: Pod
        metadata: {name: app}
        spec:
          initContainers:
          - name: wait
            image: "busybox:1.36"
            command: [sh, -c]
            args: ["until nc -z -w 2 cache 6379; do echo not yet; sleep 3; done; echo cache is up"]
          containers: [{name: main, image: "busybox:1.36", command: [sleep, "3600"]}]
  - sleep: 30s
  - wait: {object: pod/default/app, shows: {STATUS: "Init:0/1"}, within: 60s}
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: cache, labels: {app: cache}}
        spec: {containers: [{name: main, image: "redis:7"}]}
  - wait: {object: pod/default/app, condition: Ready, within: 60s}
  - assert: {logs: {pod: app, container: wait, contains: "not yet\ncache is up"}}
  - assert: {logs: {pod: cache, contains: Ready to accept connections}}
