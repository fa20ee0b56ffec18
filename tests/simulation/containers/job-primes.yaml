apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: job-primes
  description: A job finds primes with a function.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: batch/v1
        kind: Job
        metadata: {name: primes}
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
                  is_prime() {
                    local d=2
                    while [ $((d * d)) -le $1 ]; do
                      [ $(($1 % d)) -eq 0 ] && return 1
                      d=$((d + 1))
                    done
                    return 0
                  }
                  for n in $(seq 2 30); do is_prime $n && echo $n; done | xargs
  - wait: {object: job/default/primes, condition: Complete, within: 2m}
  - wait: {object: job/default/primes, event: {reason: Completed}, within: 60s}
  - assert: {logs: {selector: job-name=primes, equals: 2 3 5 7 11 13 17 19 23 29}}
