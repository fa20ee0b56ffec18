apiVersion: batch/v1
kind: Job
metadata:
  name: {{job}}
  namespace: {{ns}}
spec:
  template:
    spec:
      restartPolicy: Never
      terminationGracePeriodSeconds: 1
      containers:
      - name: main
        image: busybox:1.36
        command: [sh, -c, "echo wrote {{rows}} rows >> /logs/out; sleep 1"]
        volumeMounts:
        - {name: logs, mountPath: /logs}
      - name: shipper
        image: busybox:1.36
        command: [sh, -c, "touch /logs/out; tail -f /logs/out"]
        volumeMounts:
        - {name: logs, mountPath: /logs}
      volumes:
      - {name: logs, emptyDir: {}}
