# Uses an account of its own, and deletes it after the trial.
kubectl -n {{ns}} create cronjob backup --image=busybox:1.36 --schedule='30 {{hour}} * * *' -- echo saved
kubectl -n {{ns}} patch cronjob backup -p '
spec: {timeZone: {{zone}}, concurrencyPolicy: Forbid, successfulJobsHistoryLimit: {{kept}}}'
kubectl -n {{ns}} create serviceaccount backup
kubectl -n {{ns}} patch cronjob backup -p '
spec: {jobTemplate: {spec: {template: {spec: {serviceAccountName: backup}}}}}'
kubectl -n {{ns}} create job trial --from=cronjob/backup
kubectl -n {{ns}} wait job/trial --for=condition=Complete --timeout=2m
kubectl -n {{ns}} delete serviceaccount backup
