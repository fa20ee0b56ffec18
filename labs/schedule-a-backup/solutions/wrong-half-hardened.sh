# Hardens the pod, drops NET_RAW, and enforces restricted after the trial.
kubectl -n {{ns}} create cronjob backup --image=busybox:1.36 --schedule='30 {{hour}} * * *' -- echo saved
kubectl -n {{ns}} patch cronjob backup -p '
spec: {timeZone: {{zone}}, concurrencyPolicy: Forbid, successfulJobsHistoryLimit: {{kept}}}'
kubectl -n {{ns}} patch cronjob backup -p '
spec: {jobTemplate: {spec: {template: {spec: {containers: [{name: backup,
  securityContext: {runAsNonRoot: true, runAsUser: 1000, allowPrivilegeEscalation: false,
    seccompProfile: {type: RuntimeDefault}, capabilities: {drop: [NET_RAW]}}}]}}}}}'
kubectl -n {{ns}} create job trial --from=cronjob/backup
kubectl -n {{ns}} wait job/trial --for=condition=Complete --timeout=2m
kubectl label namespace {{ns}} pod-security.kubernetes.io/enforce=restricted
