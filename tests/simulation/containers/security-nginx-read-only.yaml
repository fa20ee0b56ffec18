apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: security-nginx-read-only
  description: With a read-only root, nginx needs two volumes.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: bare}
        spec: {containers: [{name: nginx, image: "nginx:1.27", securityContext: {readOnlyRootFilesystem: true}}]}
  - wait: {object: pod/default/bare, shows: {STATUS: CrashLoopBackOff}, within: 3m}
  - assert: {logs: {pod: bare, contains: 'mkdir() "/var/cache/nginx/client_temp" failed (30: Read-only file system)'}}
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: mended}
        spec:
          containers:
          - name: nginx
            image: "nginx:1.27"
            securityContext: {readOnlyRootFilesystem: true}
            volumeMounts: [{name: cache, mountPath: /var/cache/nginx}, {name: run, mountPath: /var/run}]
          volumes: [{name: cache, emptyDir: {}}, {name: run, emptyDir: {}}]
  - wait: {object: pod/default/mended, condition: Ready, within: 60s}
  - sleep: 20s
  - wait: {object: pod/default/mended, shows: {READY: 1/1, RESTARTS: 0}, within: 60s}
