# Writes a step where an hour was meant, so that the backup runs several times a day.
kubectl -n {{ns}} create cronjob backup --image=busybox:1.36 --schedule='30 */{{hour}} * * *' -- echo saved
kubectl -n {{ns}} patch cronjob backup -p '
spec: {timeZone: {{zone}}, concurrencyPolicy: Forbid, successfulJobsHistoryLimit: {{kept}}}'
kubectl -n {{ns}} create job trial --from=cronjob/backup
