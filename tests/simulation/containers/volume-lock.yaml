apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: volume-lock
  description: Two containers guard a counter with mkdir.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: count}
        spec:
          containers:
          - name: a
            image: "busybox:1.36"
            command: [sh, -c]
            args:
            - |
              for i in 1 2 3; do
                until mkdir /s/lock 2>/dev/null; do sleep 0.3; done
                n=$(cat /s/n 2>/dev/null || echo 0); sleep 1; echo $((n+1)) > /s/n
                rmdir /s/lock
              done
              sleep 3600
            volumeMounts: [{name: shared, mountPath: /s}]
          - name: b
            image: "busybox:1.36"
            command: [sh, -c]
            args:
            - |
              for i in 1 2 3; do
                until mkdir /s/lock 2>/dev/null; do sleep 0.3; done
                n=$(cat /s/n 2>/dev/null || echo 0); sleep 1; echo $((n+1)) > /s/n
                rmdir /s/lock
              done
              sleep 3600
            volumeMounts: [{name: shared, mountPath: /s}]
          volumes: [{name: shared, emptyDir: {}}]
  - wait: {object: pod/default/count, condition: Ready, within: 60s}
  - sleep: 20s
  - exec-in: {pod: count, command: [cat, /s/n], stdout: {equals: "6"}}
  - assert: {logs: {pod: count, equals: ""}}
