apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: job-backup
  description: A job packs a directory, unpacks it and compares checksums.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: batch/v1
        kind: Job
        metadata: {name: backup}
        spec:
          template:
            spec:
              restartPolicy: Never
              containers:
              - name: main
                image: "alpine:3.20"
                command: [sh, -c]
                args:
                - |
                  set -e
                  mkdir -p /tmp/site /tmp/restore
                  echo hello > /tmp/site/a.txt
                  tar czf /tmp/site.tgz -C /tmp site
                  tar xzf /tmp/site.tgz -C /tmp/restore
                  cd /tmp/restore && md5sum site/a.txt
  - wait: {object: job/default/backup, condition: Complete, within: 2m}
  - wait: {object: job/default/backup, event: {reason: Completed}, within: 60s}
  - assert: {logs: {selector: job-name=backup, equals: "b1946ac92492d2347c6235b4d2611184  site/a.txt"}}
