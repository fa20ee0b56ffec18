apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: job-checkpoint
  description: A restarted container goes on from its checkpoint.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: batch/v1
        kind: Job
        metadata: {name: import}
        spec:
          template:
            spec:
              restartPolicy: OnFailure
              containers:
              - name: main
                image: "busybox:1.36"
                command: [sh, -c]
                args:
                - |
                  n=$(cat /state/at 2>/dev/null)
                  n=$((${n:-0} + 1))
                  echo $n > /state/at
                  echo "batch $n"
                  test $n -ge 3
                volumeMounts: [{name: state, mountPath: /state}]
              volumes: [{name: state, emptyDir: {}}]
  - wait: {object: job/default/import, condition: Complete, within: 2m}
  - wait: {object: job/default/import, event: {reason: Completed}, within: 60s}
  - assert: {logs: {selector: job-name=import, equals: batch 3}}
