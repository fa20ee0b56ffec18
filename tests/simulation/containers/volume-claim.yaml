apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: volume-claim
  description: A claim keeps its content for the next pod.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: v1
        kind: PersistentVolume
        metadata: {name: disk}
        spec: {storageClassName: manual, capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /mnt/disk}}
      - apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: data}
        spec: {storageClassName: manual, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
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
          volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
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
          volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
  - wait: {object: pod/default/app, condition: Ready, within: 60s}
  - wait: {logs: {pod: app, equals: "2"}, within: 5s}
