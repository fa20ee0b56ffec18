apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: volume-queue
  description: A consumer takes the files that a producer puts into a directory.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: line}
        spec:
          containers:
          - name: producer
            image: "busybox:1.36"
            command: [sh, -c]
            args: ['for n in 1 2 3; do echo "task $n" > /q/.new; mv /q/.new /q/$n.job; sleep 4; done; sleep 3600']
            volumeMounts: [{name: queue, mountPath: /q}]
          - name: consumer
            image: "busybox:1.36"
            command: [sh, -c]
            args:
            - |
              while true; do
                for f in /q/*.job; do
                  [ -e "$f" ] || continue
                  echo "$(basename "$f" .job): $(cat "$f")"
                  rm "$f"
                done
                sleep 1
              done
            volumeMounts: [{name: queue, mountPath: /q}]
          volumes: [{name: queue, emptyDir: {}}]
  - wait: {object: pod/default/line, condition: Ready, within: 60s}
  - wait: {logs: {pod: line, container: consumer, equals: "1: task 1\n2: task 2\n3: task 3"}, within: 30s}
  - wait: {exec-in: {pod: line, command: [ls, -A, /q], stdout: {equals: ""}}, within: 5s}
