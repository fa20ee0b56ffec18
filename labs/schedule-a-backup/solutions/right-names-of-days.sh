# Names the days, and gives the shell an option with a value.
kubectl -n {{ns}} create cronjob backup --image=busybox:1.36 --schedule='30 0{{hour}} ? * SUN-SAT' --restart=Never -- /bin/ash -eu -o pipefail -c 'echo "saved"'
kubectl -n {{ns}} patch cronjob backup -p '
spec: {timeZone: {{zone}}, concurrencyPolicy: Forbid, successfulJobsHistoryLimit: {{kept}}}'
kubectl -n {{ns}} create job trial --from=cronjob/backup
