apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: secret-rotation
  description: The files of a Secret have its mode, and follow its changes.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - {apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {user: ada, password: opensesame}}
      - apiVersion: v1
        kind: Pod
        metadata: {name: app}
        spec:
          containers:
          - {name: main, image: "busybox:1.36", command: [sleep, "3600"], volumeMounts: [{name: login, mountPath: /etc/login}]}
          volumes: [{name: login, secret: {secretName: login, defaultMode: 256}}]
  - wait: {object: pod/default/app, condition: Ready, within: 60s}
  - exec-in: {pod: app, command: [ls, /etc/login], stdout: {equals: "password\nuser"}}
  - exec-in: {pod: app, command: [stat, -L, -c, "%a", /etc/login/user], stdout: {equals: "400"}}
  - patch: {object: secret/default/login, with: {stringData: {password: changed}}}
  - wait: {exec-in: {pod: app, command: [cat, /etc/login/password], stdout: {equals: changed}}, within: 2m}
