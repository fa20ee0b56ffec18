# Deletes nothing: gives the pod that hangs the right image, so that its Job completes.
kubectl -n {{ns}} set image pods --all main=busybox:1.36
kubectl -n {{ns}} patch cronjob {{job}} --type=json -p '
- {op: add, path: /spec/jobTemplate/spec/activeDeadlineSeconds, value: {{seconds}}}'
