apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: volume-subpath
  description: Two mounts are directories of one volume.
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
            args: ["touch /db/table /www/page; find /all -type f | sort"]
            volumeMounts:
            - {name: data, mountPath: /db, subPath: mysql}
            - {name: data, mountPath: /www, subPath: html}
            - {name: data, mountPath: /all}
          volumes: [{name: data, emptyDir: {}}]
  - wait: {object: pod/default/app, shows: {STATUS: Completed}, within: 60s}
  - assert: {logs: {pod: app, equals: "/all/html/page\n/all/mysql/table"}}
