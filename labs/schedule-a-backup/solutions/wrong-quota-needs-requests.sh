# A later quota refuses pods without requests: "must admit the Jobs and pods of all later backups".
kubectl -n {{ns}} create cronjob backup --image=busybox:1.36 --schedule='30 {{hour}} * * *' -- echo saved
kubectl -n {{ns}} patch cronjob backup -p '
spec: {timeZone: {{zone}}, concurrencyPolicy: Forbid, successfulJobsHistoryLimit: {{kept}}}'
kubectl -n {{ns}} create job trial --from=cronjob/backup
kubectl -n {{ns}} wait job/trial --for=condition=Complete
kubectl -n {{ns}} create quota one-backup --hard=pods=1,requests.cpu=1
