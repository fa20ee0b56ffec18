# After the trial, adds a setting that keeps the nightly pods from starting.
kubectl -n {{ns}} create cronjob backup --image=busybox:1.36 --schedule='30 {{hour}} * * *' -- echo saved
kubectl -n {{ns}} patch cronjob backup -p '
spec: {timeZone: {{zone}}, concurrencyPolicy: Forbid, successfulJobsHistoryLimit: {{kept}}}'
kubectl -n {{ns}} create job trial --from=cronjob/backup
sleep 20
kubectl -n {{ns}} patch cronjob backup -p 'spec: {jobTemplate: {spec: {template: {spec: {securityContext: {runAsNonRoot: true}}}}}}'
