apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: security-ids
  description: Processes and new files have the user and the groups of the security context.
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
          securityContext: {runAsUser: 1000, runAsGroup: 3000, fsGroup: 2000}
          containers:
          - {name: main, image: "busybox:1.36", command: [sleep, "3600"], volumeMounts: [{name: data, mountPath: /data}]}
          - {name: other, image: "busybox:1.36", command: [sleep, "3600"], securityContext: {runAsUser: 1001}}
          volumes: [{name: data, emptyDir: {}}]
  - wait: {object: pod/default/app, condition: Ready, within: 60s}
  - exec-in: {pod: app, command: [id], stdout: {equals: "uid=1000 gid=3000 groups=2000,3000"}}
  - exec-in: {pod: app, container: other, command: [id, -u], stdout: {equals: "1001"}}
  - exec-in: {pod: app, command: [sh, -c, "touch /data/f; stat -c %u:%g /data/f"], stdout: {equals: "1000:2000"}}
  - exec-in: {pod: app, command: [touch, /etc/f], exitCode: 1, stderr: {contains: "touch: /etc/f: Permission denied"}}
  - exec-in: {pod: app, command: [whoami], exitCode: 1, stderr: {contains: unknown uid 1000}}
