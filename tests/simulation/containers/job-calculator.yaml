apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: job-calculator
  description: A job computes with expr and bc.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: batch/v1
        kind: Job
        metadata: {name: calculator}
        spec:
          template:
            spec:
              restartPolicy: Never
              containers: [{name: main, image: "busybox:1.36", command: [sh, -c], args: ['expr 6 \* 7; echo "scale=3; 22/7" | bc']}]
  - wait: {object: job/default/calculator, condition: Complete, within: 2m}
  - wait: {object: job/default/calculator, event: {reason: Completed}, within: 60s}
  - assert: {logs: {selector: job-name=calculator, equals: "42\n3.142"}}
