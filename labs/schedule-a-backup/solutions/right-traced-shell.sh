# The shell traces its one command.
kubectl -n {{ns}} create cronjob backup --image=busybox:1.36 --schedule='30 {{hour}} * * *' -- sh -exc 'echo saved'
kubectl -n {{ns}} patch cronjob backup -p '
spec: {timeZone: {{zone}}, concurrencyPolicy: Forbid, successfulJobsHistoryLimit: {{kept}}}'
kubectl -n {{ns}} create job trial --from=cronjob/backup
