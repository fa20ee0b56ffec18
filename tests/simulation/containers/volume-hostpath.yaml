apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: volume-hostpath
  description: A directory of the node outlives the pod.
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
            args: ["echo visit >> /data/book; wc -l < /data/book; sleep 3600"]
            volumeMounts: [{name: data, mountPath: /data}]
          volumes: [{name: data, hostPath: {path: /mnt/data, type: DirectoryOrCreate}}]
  - wait: {object: pod/default/app, condition: Ready, within: 60s}
  - wait: {logs: {pod: app, equals: "1"}, within: 5s}
  - delete: {object: pod/default/app}
  - wait: {object: pod/default/app, absent: true, within: 60s}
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
            args: ["echo visit >> /data/book; wc -l < /data/book; sleep 3600"]
            volumeMounts: [{name: data, mountPath: /data}]
          volumes: [{name: data, hostPath: {path: /mnt/data, type: DirectoryOrCreate}}]
  - wait: {object: pod/default/app, condition: Ready, within: 60s}
  - wait: {logs: {pod: app, equals: "2"}, within: 5s}
