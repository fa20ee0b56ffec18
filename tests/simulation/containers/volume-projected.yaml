apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: volume-projected
  description: One directory has files from three sources.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - {apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {user: ada, password: opensesame}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {level: info}}
      - apiVersion: v1
        kind: Pod
        metadata: {name: app}
        spec:
          restartPolicy: Never
          containers:
          - name: main
            image: "busybox:1.36"
            command: [sh, -c]
            args: ['cd /all; for f in *; do echo "$f=$(cat $f)"; done']
            volumeMounts: [{name: all, mountPath: /all}]
          volumes:
          - name: all
            projected:
              sources:
              - {secret: {name: login, items: [{key: user, path: user}]}}
              - {configMap: {name: settings}}
              - {downwardAPI: {items: [{path: pod, fieldRef: {fieldPath: metadata.name}}]}}
  - wait: {object: pod/default/app, shows: {STATUS: Completed}, within: 60s}
  - assert: {logs: {pod: app, equals: "level=info\npod=app\nuser=ada"}}
