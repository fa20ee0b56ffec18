apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: log-counter
  description: A loop prints a number and the date once a second.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: counter}
        spec:
          containers:
          - name: main
            image: "busybox:1.36"
            command: [sh, -c]
            args: ['i=0; while true; do echo "$i: $(date)"; i=$((i+1)); sleep 1; done']
  - wait: {object: pod/default/counter, condition: Ready, within: 60s}
  - wait: {object: pod/default/counter, event: {reason: Started}, within: 60s}
  - sleep: 10s
  - assert:
      logs: {pod: counter, contains: "\n9: ", lacks: "\n20: ", matches: '^0: \w{3} \w{3} [ \d]\d \d\d:\d\d:\d\d UTC \d{4}\n1: '}
