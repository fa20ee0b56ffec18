apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: job-indexed
  description: Each pod of an indexed job takes its own line of a list.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: v1
        kind: ConfigMap
        metadata: {name: work}
        data:
          list: |
            apple
            banana
            cherry
      - apiVersion: batch/v1
        kind: Job
        metadata: {name: fruit}
        spec:
          completions: 3
          parallelism: 2
          completionMode: Indexed
          template:
            spec:
              restartPolicy: Never
              containers:
              - name: main
                image: "busybox:1.36"
                command: [sh, -c]
                args: ['echo "$JOB_COMPLETION_INDEX $(hostname) $(sed -n "$((JOB_COMPLETION_INDEX + 1))p" /work/list)"']
                volumeMounts: [{name: work, mountPath: /work}]
              volumes: [{name: work, configMap: {name: work}}]
  - wait: {object: job/default/fruit, condition: Complete, within: 2m}
  - wait: {object: job/default/fruit, event: {reason: Completed}, within: 60s}
  - assert: {logs: {selector: job-name=fruit, equals: "0 fruit-0 apple\n1 fruit-1 banana\n2 fruit-2 cherry"}}
