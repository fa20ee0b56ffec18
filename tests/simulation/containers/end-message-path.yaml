apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: end-message-path
  description: The termination message comes from a path that the manifest chooses.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: app}
        spec:
          restartPolicy: Never
          containers:
          - name: main
            image: "busybox:1.36"
            command: [sh, -c]
            args: ['printf "rows=%d" $((6 * 7)) > /tmp/result']
            terminationMessagePath: /tmp/result
  - wait:
      object: pod/default/app
      matches: {status: {containerStatuses: [{state: {terminated: {exitCode: 0, message: rows=42}}}]}}
      within: 60s
