apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: volume-hostpath-other-node
  description: Each node has its own directories.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 2}
  steps:
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: a}
        spec:
          nodeName: node-1
          containers: [{name: main, image: "busybox:1.36", command: [sleep, "3600"], volumeMounts: [{name: data, mountPath: /data}]}]
          volumes: [{name: data, hostPath: {path: /mnt/data, type: DirectoryOrCreate}}]
      - apiVersion: v1
        kind: Pod
        metadata: {name: b}
        spec:
          nodeName: node-1
          containers: [{name: main, image: "busybox:1.36", command: [sleep, "3600"], volumeMounts: [{name: data, mountPath: /data}]}]
          volumes: [{name: data, hostPath: {path: /mnt/data, type: DirectoryOrCreate}}]
      - apiVersion: v1
        kind: Pod
        metadata: {name: c}
        spec:
          nodeName: node-2
          containers: [{name: main, image: "busybox:1.36", command: [sleep, "3600"], volumeMounts: [{name: data, mountPath: /data}]}]
          volumes: [{name: data, hostPath: {path: /mnt/data, type: DirectoryOrCreate}}]
  - wait: {object: pod/default/a, condition: Ready, within: 60s}
  - wait: {object: pod/default/b, condition: Ready, within: 60s}
  - wait: {object: pod/default/c, condition: Ready, within: 60s}
  - exec-in: {pod: a, command: [touch, /data/mark]}
  - exec-in: {pod: b, command: [ls, /data], stdout: {equals: mark}}
  - exec-in: {pod: c, command: [ls, /data], stdout: {equals: ""}}
