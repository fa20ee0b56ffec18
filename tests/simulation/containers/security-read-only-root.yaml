apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: security-read-only-root
  description: With a read-only root, only volumes can be written.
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
            args: ["echo a > /scratch/f && echo volume ok; echo a > /tmp/f"]
            securityContext: {readOnlyRootFilesystem: true}
            volumeMounts: [{name: scratch, mountPath: /scratch}]
          volumes: [{name: scratch, emptyDir: {}}]
  - wait: {object: pod/default/app, shows: {STATUS: Error}, within: 60s}
  - assert: {logs: {pod: app, contains: [volume ok, "can't create /tmp/f: Read-only file system"]}}
