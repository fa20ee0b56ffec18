apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: token-mounted
  description: A pod has the files of its service account unless it declines them.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: with}
        spec:
          restartPolicy: Never
          containers:
          - name: main
            image: "busybox:1.36"
            command: [sh, -c]
            args: ["cd /var/run/secrets/kubernetes.io/serviceaccount; ls; cat namespace"]
  - wait: {object: pod/default/with, shows: {STATUS: Completed}, within: 60s}
  - assert: {logs: {pod: with, equals: "ca.crt\nnamespace\ntoken\ndefault"}}
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: without}
        spec:
          restartPolicy: Never
          automountServiceAccountToken: false
          containers:
          - {name: main, image: "busybox:1.36", command: [sh, -c], args: [ls /var/run/secrets/kubernetes.io/serviceaccount]}
  - wait: {object: pod/default/without, shows: {STATUS: Error}, within: 60s}
  - assert: {logs: {pod: without, equals: "ls: /var/run/secrets/kubernetes.io/serviceaccount: No such file or directory"}}
