apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: job-workers
  description: A job starts workers in the background and waits for them.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: batch/v1
        kind: Job
        metadata: {name: workers}
        spec:
          template:
            spec:
              restartPolicy: Never
              containers:
              - name: main
                image: "busybox:1.36"
                command: [sh, -c]
                args: ['for t in 6 2 4; do (sleep $t; echo "worker $t") & done; wait; echo all done']
  - wait: {object: job/default/workers, condition: Complete, within: 2m}
  - wait: {object: job/default/workers, event: {reason: Completed}, within: 60s}
  - assert: {logs: {selector: job-name=workers, equals: "worker 2\nworker 4\nworker 6\nall done"}}
