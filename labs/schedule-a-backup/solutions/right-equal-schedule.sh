# Writes a manifest whose schedule lists all days of the week.
kubectl -n {{ns}} create -f - <<END
apiVersion: batch/v1
kind: CronJob
metadata: {name: backup}
spec:
  schedule: "30 0{{hour}} */1 * SUN-SAT"
  timeZone: {{zone}}
  concurrencyPolicy: Forbid
  successfulJobsHistoryLimit: {{kept}}
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers: [{name: save, image: "busybox:1.36", args: [sh, -c, echo saved]}]
END
kubectl -n {{ns}} create job trial --from=cronjob/backup
