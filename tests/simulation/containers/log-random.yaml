apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: log-random
  description: Random numbers and tokens look random; the test also compares them between runs.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: dice}
        spec:
          restartPolicy: Never
          containers:
          - name: main
            image: "busybox:1.36"
            command: [sh, -c]
            args:
            - |
              echo "roll $((RANDOM % 6 + 1))"
              echo "token $(head -c 12 /dev/urandom | base64)"
              echo "id $(cat /proc/sys/kernel/random/uuid)"
  - wait: {object: pod/default/dice, shows: {STATUS: Completed}, within: 60s}
  - assert: {logs: {pod: dice, matches: '^roll [1-6]\ntoken [A-Za-z0-9+/]{16}\nid [0-9a-f-]{36}\n$'}}
