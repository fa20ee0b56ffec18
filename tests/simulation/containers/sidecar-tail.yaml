apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: sidecar-tail
  description: A sidecar streams a file that the application creates later.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: shop}
        spec:
          containers:
          - name: main
            image: "busybox:1.36"
            command: [sh, -c]
            args: ['sleep 10; n=1; while true; do echo "order $n" >> /logs/app.log; n=$((n+1)); sleep 2; done']
            volumeMounts: [{name: logs, mountPath: /logs}]
          - name: logger
            image: "busybox:1.36"
            command: [sh, -c]
            args: ["tail -n+1 -F /logs/app.log"]
            volumeMounts: [{name: logs, mountPath: /logs}]
          volumes: [{name: logs, emptyDir: {}}]
  - wait: {object: pod/default/shop, shows: {READY: 2/2}, within: 60s}
  - wait: {logs: {pod: shop, container: logger, contains: "order 1\norder 2\norder 3\n"}, within: 30s}
  - assert: {logs: {pod: shop, equals: ""}}
  - wait: {object: pod/default/shop, shows: {RESTARTS: 0}, within: 60s}
