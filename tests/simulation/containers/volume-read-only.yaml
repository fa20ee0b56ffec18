apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: volume-read-only
  description: One container may write, the other may only read.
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
          - {name: writer, image: "busybox:1.36", command: [sleep, "3600"], volumeMounts: [{name: data, mountPath: /out}]}
          - name: reader
            image: "busybox:1.36"
            command: [sleep, "3600"]
            volumeMounts: [{name: data, mountPath: /in, readOnly: true}]
          volumes: [{name: data, emptyDir: {}}]
  - wait: {object: pod/default/app, condition: Ready, within: 60s}
  - exec-in: {pod: app, command: [tee, /out/note], stdin: "hello\n", stdout: {equals: hello}}
  - exec-in: {pod: app, container: reader, command: [cat, /in/note], stdout: {equals: hello}}
  - exec-in: {pod: app, container: reader, command: [rm, -f, /in/note], exitCode: 1, stderr: {contains: Read-only file system}}
  - apply:
      inline:
      - apiVersion: v1
        kind: PersistentVolume
        metadata: {name: archive}
        spec:
          storageClassName: manual
          capacity: {storage: 1Gi}
          accessModes: [ReadWriteOnce]
          mountOptions: [ro]
          nfs: {server: nfs.example.com, path: /archive}
      - apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: archive}
        spec: {storageClassName: manual, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
      - apiVersion: v1
        kind: Pod
        metadata: {name: archive}
        spec:
          containers:
          - {name: main, image: "busybox:1.36", command: [sleep, "3600"], volumeMounts: [{name: data, mountPath: /data}]}
          volumes: [{name: data, persistentVolumeClaim: {claimName: archive}}]
  - wait: {object: pod/archive, condition: Ready, within: 60s}
  - exec-in: {pod: archive, command: [touch, /data/note], exitCode: 1, stderr: {contains: Read-only file system}}
