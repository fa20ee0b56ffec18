apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: volume-on-node-or-server
  description: Two pods on two nodes see the same files of an NFS server, but not those of a claim whose volume is a hostPath.
spec:
  times: [virtual]
  cluster: {nodes: 2}
  templates:
    pod:
      apiVersion: v1
      kind: Pod
      metadata: {name: pod}
      spec:
        volumes: [{name: shelf, persistentVolumeClaim: {claimName: shelf}}, {name: nas, nfs: {server: nas.test, path: /a}}]
        containers: [{name: main, image: "nginx:1.27", volumeMounts: [{name: shelf, mountPath: /shelf}, {name: nas, mountPath: /nas}]}]
  steps:
  - apply:
      inline:
      - apiVersion: v1
        kind: PersistentVolume
        metadata: {name: shelf}
        spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteMany], hostPath: {path: /srv/shelf}}
      - apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: shelf}
        spec: {storageClassName: "", accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}
  - create: {template: pod, name: left, count: 1, set: {spec.nodeName: node-1}}
  - create: {template: pod, name: right, count: 1, set: {spec.nodeName: node-2}}
  - wait: {object: pod/default/left, condition: Ready, within: 1m}
  - wait: {object: pod/default/right, condition: Ready, within: 1m}
  - exec-in: {pod: left, command: [touch, /shelf/book, /nas/film]}
  - exec-in: {pod: right, command: [ls, /shelf, /nas], stdout: {contains: film, lacks: book}}
