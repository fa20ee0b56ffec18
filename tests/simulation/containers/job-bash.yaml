apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: job-bash
  description: A job uses the arrays and loops of bash.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: batch/v1
        kind: Job
        metadata: {name: bash}
        spec:
          template:
            spec:
              restartPolicy: Never
              containers:
              - name: main
                image: "ubuntu:24.04"
                command: [bash, -c]
                args:
                - |
                  set -euo pipefail
                  regions=(north south)
                  for r in "${regions[@]}"; do
                    if [[ $r == n* ]]; then echo "${r^^}"; fi
                  done
                  for i in {1..2}; do echo "part $i"; done
                  for ((i = 0; i < 2; i++)); do echo "try $i"; done
  - wait: {object: job/default/bash, condition: Complete, within: 2m}
  - wait: {object: job/default/bash, event: {reason: Completed}, within: 60s}
  - assert: {logs: {selector: job-name=bash, equals: "NORTH\npart 1\npart 2\ntry 0\ntry 1"}}
