# expect: warning KL304 9:20 no earlier step creates pod/default/wbe
# meant: pod/default/web
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata: {name: x}
spec:
  steps:
  - apply: {inline: {apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{name: c, image: nginx}]}}}
  - exec-in: {pod: wbe, command: [ls]}
