apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: init-fails
  description: A failing init container keeps the application from starting.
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
          initContainers:
          - name: migrate
            image: "busybox:1.36"
            command: [sh, -c]
            args: ["set -e; echo migrating; cat /migrations/001.sql; echo done"]
          containers: [{name: nginx, image: "nginx:1.27"}]
  - wait: {object: pod/default/app, shows: {STATUS: "Init:CrashLoopBackOff"}, within: 3m}
  - wait: {object: pod/default/app, event: {reason: BackOff}, within: 60s}
  - assert: {logs: {pod: app, container: migrate, contains: [migrating, "cat: can't open '/migrations/001.sql'"], lacks: done}}
