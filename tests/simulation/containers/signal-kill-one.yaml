apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: signal-kill-one
  description: A learner ends process 1 of nginx, and the container restarts.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply: {inline: [{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{name: nginx, image: "nginx:1.27"}]}}]}
  - wait: {object: pod/default/web, condition: Ready, within: 60s}
  - sleep: 3s
  - exec-in: {pod: web, command: [sh, -c, "(sleep 1; kill 1) >/dev/null 2>&1 &"]}
  - wait:
      object: pod/default/web
      matches: {status: {containerStatuses: [{restartCount: 1, lastState: {terminated: {exitCode: 0}}}]}}
      within: 60s
  - assert: {logs: {pod: web, contains: start worker process, previous: true}}
