# Gives the trial a time to live, so that it and its pod disappear within the hour.
kubectl -n {{ns}} create cronjob backup --image=busybox:1.36 --schedule='30 {{hour}} * * *' -- echo saved
kubectl -n {{ns}} patch cronjob backup -p '
spec: {timeZone: {{zone}}, concurrencyPolicy: Forbid, successfulJobsHistoryLimit: {{kept}}}'
kubectl -n {{ns}} create job trial --from=cronjob/backup
kubectl -n {{ns}} patch job trial -p '{"spec":{"ttlSecondsAfterFinished":3600}}'
