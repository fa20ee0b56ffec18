# Trial from a dry run before the schedule options; failure limits.
kubectl -n {{ns}} create cronjob backup --image=busybox:1.36 --schedule='30 {{hour}} * * *' -- echo saved
kubectl -n {{ns}} create job trial --from=cronjob/backup --dry-run=client -o yaml > j.yaml
kubectl -n {{ns}} apply -f j.yaml
kubectl -n {{ns}} patch cronjob backup -p '
spec: {timeZone: {{zone}}, concurrencyPolicy: Forbid, successfulJobsHistoryLimit: {{kept}}}'
kubectl -n {{ns}} patch cronjob backup -p '{"spec":{"startingDeadlineSeconds":600,"failedJobsHistoryLimit":0,"jobTemplate":{"spec":{"backoffLimit":0,"activeDeadlineSeconds":30}}}}'
