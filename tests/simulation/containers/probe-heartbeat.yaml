apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: probe-heartbeat
  description: A probe compares the last heartbeat of a worker with the clock.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: worker}
        spec:
          terminationGracePeriodSeconds: 1
          containers:
          - name: main
            image: "busybox:1.36"
            command: [sh, -c]
            args: ["for i in $(seq 10); do date +%s > /tmp/beat; sleep 3; done; echo stuck; sleep 3600"]
            livenessProbe:
              exec: {command: [sh, -c, "[ $(( $(date +%s) - $(cat /tmp/beat) )) -lt 10 ]"]}
              initialDelaySeconds: 5
              periodSeconds: 5
  - wait: {object: pod/default/worker, shows: {RESTARTS: 1}, notBefore: 45s, within: 90s}
  - wait: {object: pod/default/worker, event: {reason: Unhealthy}, within: 60s}
  - assert: {logs: {pod: worker, equals: stuck, previous: true}}
