apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: node-needs
  description: Pods wait for an image, a folder and a claim until they are there, and one that writes too much is evicted.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - {apiVersion: v1, kind: Pod, metadata: {name: own}, spec: {containers: [{name: main, image: "controller:latest"}]}}
      - apiVersion: v1
        kind: Pod
        metadata: {name: reader}
        spec:
          volumes: [{name: v, hostPath: {path: /srv/data, type: Directory}}]
          containers: [{name: main, image: "nginx:1.27", volumeMounts: [{name: v, mountPath: /data}]}]
      - apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: late}
        spec: {storageClassName: "", accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
      - apiVersion: v1
        kind: Pod
        metadata: {name: pinned}
        spec:
          nodeName: node-1
          volumes: [{name: v, persistentVolumeClaim: {claimName: late}}]
          containers: [{name: main, image: "nginx:1.27"}]
      - apiVersion: v1
        kind: Pod
        metadata: {name: hoarder}
        spec:
          volumes: [{name: v, emptyDir: {sizeLimit: 5Mi}}]
          containers:
          - {name: main, image: busybox, command: [sh, -c, "fallocate -l 6M /v/a; sleep 600"], volumeMounts: [{name: v, mountPath: /v}]}
  - wait: {objects: events, expr: "self.message.contains('kubeloop image load controller:latest')", count: 1, within: 30s}
  - wait: {objects: events, expr: "self.message.endsWith('/srv/data is not a directory')", count: 1, within: 30s}
  - wait: {objects: events, expr: "self.message.endsWith('default/late: PVC is not bound')", count: 1, within: 30s}
  - wait: {object: pod/hoarder, expr: "self.status.?reason.orValue('') == 'Evicted'", within: 30s}
  - apply:
      inline:
      - {apiVersion: v1, kind: Node, metadata: {name: node-1, annotations: {kubeloop.dev/images: controller}}}
      - apiVersion: v1
        kind: Pod
        metadata: {name: maker}
        spec:
          volumes: [{name: v, hostPath: {path: /srv/data, type: DirectoryOrCreate}}]
          containers: [{name: main, image: "nginx:1.27", volumeMounts: [{name: v, mountPath: /data}]}]
      - apiVersion: v1
        kind: PersistentVolume
        metadata: {name: books}
        spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], nfs: {server: nas.test, path: /books}}
  - wait: {object: pod/default/own, condition: Ready, within: 3m}
  - wait: {object: pod/default/reader, condition: Ready, within: 3m}
  - wait: {object: pod/default/pinned, condition: Ready, within: 3m}
