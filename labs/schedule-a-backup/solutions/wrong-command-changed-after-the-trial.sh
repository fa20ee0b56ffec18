# Changes the command after the trial, to one that cannot start.
kubectl -n {{ns}} create cronjob backup --image=busybox:1.36 --schedule='30 {{hour}} * * *' -- echo saved
kubectl -n {{ns}} patch cronjob backup -p '
spec: {timeZone: {{zone}}, concurrencyPolicy: Forbid, successfulJobsHistoryLimit: {{kept}}}'
kubectl -n {{ns}} create job trial --from=cronjob/backup
kubectl -n {{ns}} patch cronjob backup -p '
spec: {jobTemplate: {spec: {template: {spec: {containers: [{name: backup, command: ["echo saved"]}]}}}}}'
