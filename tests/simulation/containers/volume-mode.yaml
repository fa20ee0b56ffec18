apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: volume-mode
  description: A Block volume cannot be mounted, whether its PVC is bound before or after the pod reaches its node.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: data}
        spec: {storageClassName: manual, volumeMode: Block, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
      - apiVersion: v1
        kind: Pod
        metadata: {name: early}
        spec:
          nodeName: node-1
          containers: [{name: main, image: nginx, volumeMounts: [{name: data, mountPath: /data}]}]
          volumes: &volumes [{name: data, persistentVolumeClaim: {claimName: data}}]
  - sleep: 30s
  - apply:
      inline:
      - apiVersion: v1
        kind: PersistentVolume
        metadata: {name: disk}
        spec: {storageClassName: manual, volumeMode: Block, capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /dev/sdb}}
      - apiVersion: v1
        kind: Pod
        metadata: {name: late}
        spec:
          initContainers: [{name: init, image: busybox, volumeMounts: [{name: data, mountPath: /data}]}]
          containers: [{name: main, image: nginx}]
          volumes: *volumes
      - apiVersion: v1
        kind: Pod
        metadata: {name: device}
        spec:
          containers: [{name: main, image: nginx, volumeDevices: [{name: data, devicePath: /dev/data}]}]
          volumes: *volumes
  - wait: {object: pod/default/device, condition: Ready, within: 60s}
  - sleep: 30s
  - assert: {objects: pods, matches: {status: {phase: Pending}}, count: 2}
  - assert:
      objects: events
      matches: {reason: FailedMount, message: {$regex: "volume data has volumeMode Block, but is specified in volumeMounts$"}}
      count: 2
