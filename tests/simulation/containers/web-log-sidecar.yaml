apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: web-log-sidecar
  description: A volume on /var/log/nginx moves the access log into a file, which a sidecar follows.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: web}
        spec:
          containers:
          - {name: nginx, image: "nginx:1.27", volumeMounts: [{name: logs, mountPath: /var/log/nginx}]}
          - name: logger
            image: "busybox:1.36"
            command: [sh, -c]
            args: [tail -F /logs/access.log]
            volumeMounts: [{name: logs, mountPath: /logs}]
          volumes: [{name: logs, emptyDir: {}}]
  - wait: {object: pod/default/web, condition: Ready, within: 60s}
  - wait: {exec-in: {pod: web, command: [curl, -sf, localhost]}, within: 5s}
  - wait: {logs: {pod: web, container: logger, contains: '"GET / HTTP/1.1" 200'}, within: 5s}
  - assert: {logs: {pod: web, lacks: GET /}}
