apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: secret-env
  description: A container starts when its Secret exists, and sees the plain value.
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
          restartPolicy: Never
          containers:
          - name: main
            image: "busybox:1.36"
            command: [sh, -c]
            args: ['echo "$NAME has ${#NAME} letters"; echo -n "$NAME" | base64']
            env: [{name: NAME, valueFrom: {secretKeyRef: {name: login, key: user}}}]
  - wait: {object: pod/default/app, shows: {STATUS: CreateContainerConfigError}, within: 60s}
  - wait: {object: pod/default/app, event: {reason: Failed, message: 'secret "login" not found'}, within: 60s}
  - apply: {inline: [{apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {user: ada, password: opensesame}}]}
  - wait: {object: pod/default/app, shows: {STATUS: Completed}, within: 60s}
  - assert: {logs: {pod: app, equals: "ada has 3 letters\nYWRh"}}
