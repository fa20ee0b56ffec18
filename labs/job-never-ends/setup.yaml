apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: job-never-ends
  description: A helper that is an ordinary container keeps the pod of a Job alive.
spec:
  cluster: {nodes: 1}
  steps:
  - apply: {apiVersion: v1, kind: Namespace, metadata: {name: {{ns}}}}
  - wait: {object: serviceaccount/{{ns}}/default, within: 60s}
  - apply:
      apiVersion: batch/v1
      kind: Job
      metadata: {name: {{job}}, namespace: {{ns}}}
      spec:
        template:
          spec:
            restartPolicy: Never
            terminationGracePeriodSeconds: 1
            containers:
            - name: main
              image: "busybox:1.36"
              command: [sh, -c, "echo wrote {{rows}} rows >> /logs/out; sleep 1"]
              volumeMounts: [{name: logs, mountPath: /logs}]
            - name: shipper
              image: "busybox:1.36"
              command: [sh, -c, "touch /logs/out; tail -f /logs/out"]
              volumeMounts: [{name: logs, mountPath: /logs}]
            volumes: [{name: logs, emptyDir: {}}]
  - sleep: 20m
  - assert: {objects: pods, namespace: {{ns}}, shows: {READY: 1/2}, count: 1}
