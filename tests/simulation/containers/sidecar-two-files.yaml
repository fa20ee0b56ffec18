apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: sidecar-two-files
  description: Two sidecars separate two formats.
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
            args: ['while true; do echo "GET /" >> /logs/access; echo "WARN slow" >> /logs/error; sleep 5; done']
            volumeMounts: [{name: logs, mountPath: /logs}]
          - name: access
            image: "busybox:1.36"
            command: [sh, -c]
            args: [tail -F /logs/access]
            volumeMounts: [{name: logs, mountPath: /logs}]
          - name: error
            image: "busybox:1.36"
            command: [sh, -c]
            args: [tail -F /logs/error]
            volumeMounts: [{name: logs, mountPath: /logs}]
          volumes: [{name: logs, emptyDir: {}}]
  - wait: {object: pod/default/app, shows: {READY: 3/3}, within: 60s}
  - wait: {logs: {pod: app, container: access, contains: "GET /\nGET /", lacks: WARN}, within: 20s}
  - assert: {logs: {pod: app, container: error, contains: WARN slow, lacks: GET}}
