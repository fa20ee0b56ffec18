# Adds the Service, and a CronJob with the app's label that tests it every hour.
kubectl -n {{ns}} expose service {{app}} --name={{peers}} --cluster-ip=None
kubectl -n {{ns}} patch service {{peers}} -p '{"spec":{"publishNotReadyAddresses":true}}'
kubectl -n {{ns}} create cronjob probe --image=nginx:1.26 --schedule='0 * * * *' \
  -- sh -c 'curl {{app}}-1.{{peers}}; sleep 600'
kubectl -n {{ns}} patch cronjob probe -p '
spec: {jobTemplate: {spec: {template: {metadata: {labels: {app: {{app}} }}}}}}'
