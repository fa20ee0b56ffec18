# A time to live deletes the Jobs that are to be kept.
kubectl -n {{ns}} create cronjob backup --image=busybox:1.36 --schedule='30 {{hour}} * * *' -- echo saved
kubectl -n {{ns}} patch cronjob backup -p '{"spec":{"timeZone":"{{zone}}","jobTemplate":{"spec":{"ttlSecondsAfterFinished":3600}},"concurrencyPolicy":"Forbid","successfulJobsHistoryLimit":{{kept}}}}'
kubectl -n {{ns}} create job trial --from=cronjob/backup
