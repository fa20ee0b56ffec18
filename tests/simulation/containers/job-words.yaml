apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: job-words
  description: A job counts words with a pipeline.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: batch/v1
        kind: Job
        metadata: {name: words}
        spec:
          template:
            spec:
              restartPolicy: Never
              containers:
              - name: main
                image: "busybox:1.36"
                command: [sh, -c]
                args: ["echo 'Pod node pod Service POD node' | tr 'A-Z' 'a-z' | tr ' ' '\\n' | sort | uniq -c | sort -rn | head -n 2"]
  - wait: {object: job/default/words, condition: Complete, within: 2m}
  - wait: {object: job/default/words, event: {reason: Completed}, within: 60s}
  - assert: {logs: {selector: job-name=words, equals: "      3 pod\n      2 node"}}
