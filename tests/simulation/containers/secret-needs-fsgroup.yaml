apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: secret-needs-fsgroup
  description: A user other than root reads a private Secret only with fsGroup.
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
        metadata: {name: denied}
        spec:
          restartPolicy: Never
          securityContext: {runAsUser: 1000}
          containers:
          - name: main
            image: "busybox:1.36"
            command: [sh, -c]
            args: [cat /login/user]
            volumeMounts: [{name: login, mountPath: /login}]
          volumes: [{name: login, secret: {secretName: login, defaultMode: 256}}]
  - wait: {object: pod/default/denied, shows: {STATUS: Error}, within: 60s}
  - assert: {logs: {pod: denied, contains: Permission denied}}
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: allowed}
        spec:
          restartPolicy: Never
          securityContext: {runAsUser: 1000, fsGroup: 2000}
          containers:
          - name: main
            image: "busybox:1.36"
            command: [sh, -c]
            args: [cat /login/user]
            volumeMounts: [{name: login, mountPath: /login}]
          volumes: [{name: login, secret: {secretName: login, defaultMode: 256}}]
  - wait: {object: pod/default/allowed, shows: {STATUS: Completed}, within: 60s}
  - assert: {logs: {pod: allowed, equals: ada}}
