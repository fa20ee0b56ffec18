# Takes the trial from its owner, so that the history limit never deletes it.
kubectl -n {{ns}} create cronjob backup --image=busybox:1.36 --schedule='30 {{hour}} * * *' -- echo saved
kubectl -n {{ns}} patch cronjob backup -p '
spec: {timeZone: {{zone}}, concurrencyPolicy: Forbid, successfulJobsHistoryLimit: {{kept}}}'
kubectl -n {{ns}} create job trial --from=cronjob/backup
kubectl -n {{ns}} patch job trial --type=merge -p '{"metadata":{"ownerReferences":null}}'
