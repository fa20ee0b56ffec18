apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: job-awk
  description: A job sums a column with awk.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: batch/v1
        kind: Job
        metadata: {name: awk}
        spec:
          template:
            spec:
              restartPolicy: Never
              containers:
              - name: main
                image: "busybox:1.36"
                command: [sh, -c]
                args:
                - |
                  cat > /tmp/sales.csv <<EOF
                  item,price
                  tea,3.5
                  cake,4.25
                  EOF
                  awk -F, 'NR > 1 { sum += $2 } END { printf "%d items, %.2f\n", NR - 1, sum }' /tmp/sales.csv
  - wait: {object: job/default/awk, condition: Complete, within: 2m}
  - wait: {object: job/default/awk, event: {reason: Completed}, within: 60s}
  - assert: {logs: {selector: job-name=awk, equals: "2 items, 7.75"}}
