apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: job-failure-policy
  description: An exit code that the script chooses fails the job at once.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: batch/v1
        kind: Job
        metadata: {name: load}
        spec:
          podFailurePolicy: {rules: [{action: FailJob, onExitCodes: {operator: In, values: [42]}}]}
          template:
            spec:
              restartPolicy: Never
              containers:
              - name: main
                image: "busybox:1.36"
                command: [sh, -c]
                args: ['case "$MODE" in full|delta) echo ok ;; *) echo "bad mode: $MODE"; exit 42 ;; esac']
                env: [{name: MODE, value: ful}]
  - wait: {object: job/default/load, condition: Failed, within: 60s}
  - wait: {object: job/default/load, event: {reason: PodFailurePolicy}, within: 60s}
  - assert: {logs: {selector: job-name=load, equals: "bad mode: ful"}}
