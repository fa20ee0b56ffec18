apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: predict-a-crash
  description: A container crashes, and is restarted in its pod after growing pauses.
spec:
  cluster: {nodes: 1}
  steps:
  - name: The pod is created
    apply:
      apiVersion: v1
      kind: Pod
      metadata: {name: {{pod}}}
      spec: {containers: [{name: app, image: "busybox:1.36", command: [sh, -c, "sleep 5; exit {{code}}"]}]}
  - name: Its container runs
    wait: {object: pod/{{pod}}, condition: Ready, within: 30s}
  - name: It crashes, and the kubelet at once starts a new container in the same pod
    wait: {object: pod/{{pod}}, shows: {RESTARTS: 1}, within: 15s}
  - name: After the second crash, the kubelet waits at least 10 seconds
    wait: {object: pod/{{pod}}, shows: {RESTARTS: 2}, notBefore: 10s, within: 1m}
  - name: After the third, at least 20 seconds
    wait: {object: pod/{{pod}}, shows: {RESTARTS: 3}, notBefore: 20s, within: 1m}
  - name: During a pause, kubectl shows CrashLoopBackOff, but the phase is Running
    wait: {object: pod/{{pod}}, shows: {STATUS: CrashLoopBackOff}, matches: {status: {phase: Running}}, within: 10m}
