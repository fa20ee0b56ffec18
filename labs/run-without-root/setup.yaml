apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: run-without-root
  description: Two containers run as root, and one of them is privileged.
spec:
  cluster: {nodes: 1}
  steps:
  - apply:
    - {apiVersion: v1, kind: Namespace, metadata: {name: "{{ns}}"}}
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: ledger, namespace: "{{ns}}"}
      spec:
        strategy: {type: Recreate}
        selector: {matchLabels: {app: ledger}}
        template:
          metadata: {labels: {app: ledger}}
          spec:
            terminationGracePeriodSeconds: 1
            volumes: [{name: journal, emptyDir: {}}]
            containers:
            - name: writer
              image: busybox:1.36
              command: [sh, -ec, "while true; do date >> /journal/entries; sleep 30; done"]
              securityContext: {runAsUser: 0}
              volumeMounts: [{name: journal, mountPath: /journal}]
            - name: monitor
              image: busybox:1.36
              command: [sh, -c, "while true; do ping -c 1 127.0.0.1 | grep packets; sleep 60; done"]
              securityContext: {privileged: true}
  - sleep: 10m
  - assert: {object: "deployment/{{ns}}/ledger", condition: Available}
