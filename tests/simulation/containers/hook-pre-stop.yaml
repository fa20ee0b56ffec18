apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: hook-pre-stop
  description: The preStop hook runs before SIGTERM arrives.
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
          containers:
          - name: main
            image: "busybox:1.36"
            command: [sh, -c]
            args: ['trap "echo term >> /data/story; exit 0" TERM; while true; do sleep 1; done']
            lifecycle: {preStop: {exec: {command: [sh, -c, "sleep 5; echo hook >> /data/story"]}}}
            volumeMounts: [{name: data, mountPath: /data}]
          volumes: [{name: data, hostPath: {path: /mnt/data, type: DirectoryOrCreate}}]
  - wait: {object: pod/default/app, condition: Ready, within: 60s}
  - delete: {object: pod/default/app}
  - wait: {object: pod/default/app, absent: true, notBefore: 5s, within: 15s}
  - wait: {object: pod/default/app, event: {reason: Killing}, within: 60s}
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: reader}
        spec:
          restartPolicy: Never
          containers:
          - name: main
            image: "busybox:1.36"
            command: [sh, -c]
            args: [cat /data/story]
            volumeMounts: [{name: data, mountPath: /data}]
          volumes: [{name: data, hostPath: {path: /mnt/data, type: DirectoryOrCreate}}]
  - wait: {object: pod/default/reader, shows: {STATUS: Completed}, within: 60s}
  - assert: {logs: {pod: reader, equals: "hook\nterm"}}
