apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: sidecar-done-file
  description: An ordinary sidecar of a job ends when it sees a file.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: batch/v1
        kind: Job
        metadata: {name: batch}
        spec:
          template:
            spec:
              restartPolicy: Never
              containers:
              - name: main
                image: "busybox:1.36"
                command: [sh, -c]
                args: ['trap "touch /pod/done" EXIT; echo working; sleep 8']
                volumeMounts: [{name: pod, mountPath: /pod}]
              - name: helper
                image: "busybox:1.36"
                command: [sh, -c]
                args:
                - |
                  sleep 3600 &
                  child=$!
                  until [ -f /pod/done ]; do sleep 1; done
                  kill $child
                  echo helper stops
                volumeMounts: [{name: pod, mountPath: /pod}]
              volumes: [{name: pod, emptyDir: {}}]
  - wait: {object: job/default/batch, condition: Complete, within: 2m}
  - wait: {object: job/default/batch, event: {reason: Completed}, within: 60s}
  - assert: {logs: {selector: job-name=batch, container: helper, equals: helper stops}}
