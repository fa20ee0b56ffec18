apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: hook-post-start-fails
  description: A failing postStart hook ends the container.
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
          - {name: nginx, image: "nginx:1.27", lifecycle: {postStart: {exec: {command: [sh, -c, cp /seed/index.html /tmp]}}}}
  - wait: {object: pod/default/web, event: {reason: FailedPostStartHook}, within: 60s}
  - wait: {object: pod/default/web, shows: {RESTARTS: {$gte: 1}, READY: 0/1}, within: 2m}
