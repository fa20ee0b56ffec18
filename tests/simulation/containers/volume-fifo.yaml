apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: volume-fifo
  description: Two containers talk through a named pipe.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: pipe}
        spec:
          restartPolicy: Never
          initContainers:
          - name: make
            image: "busybox:1.36"
            command: [sh, -c]
            args: [mkfifo /ipc/pipe]
            volumeMounts: [{name: ipc, mountPath: /ipc}]
          containers:
          - name: writer
            image: "busybox:1.36"
            command: [sh, -c]
            args: ["seq 3 > /ipc/pipe"]
            volumeMounts: [{name: ipc, mountPath: /ipc}]
          - name: reader
            image: "busybox:1.36"
            command: [sh, -c]
            args: ['while read n; do echo "got $n"; done < /ipc/pipe']
            volumeMounts: [{name: ipc, mountPath: /ipc}]
          volumes: [{name: ipc, emptyDir: {}}]
  - wait: {object: pod/default/pipe, matches: {status: {phase: Succeeded}}, within: 60s}
  - assert: {logs: {pod: pipe, container: reader, equals: "got 1\ngot 2\ngot 3"}}
