apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: init-chown
  description: An init container hands a directory of the node to an unprivileged user.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: db}
        spec:
          restartPolicy: Never
          initContainers:
          - name: own
            image: "busybox:1.36"
            command: [sh, -c]
            args: ["chown -R 999:999 /data && chmod 700 /data"]
            volumeMounts: [{name: data, mountPath: /data}]
          containers:
          - name: main
            image: "busybox:1.36"
            command: [sh, -c]
            args: ['echo row > /data/table && stat -c "%u %a" /data && cat /data/table']
            securityContext: {runAsUser: 999}
            volumeMounts: [{name: data, mountPath: /data}]
          volumes: [{name: data, hostPath: {path: /srv/db, type: DirectoryOrCreate}}]
  - wait: {object: pod/default/db, shows: {STATUS: Completed}, within: 60s}
  - assert: {logs: {pod: db, equals: "999 700\nrow"}}
