# Leaves a test pod that keeps the disk attached, so a rollout to another node would hang.
kubectl -n {{ns}} get events --field-selector reason=FailedAttachVolume
kubectl -n {{ns}} patch deployment {{app}} -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'
kubectl -n {{ns}} run test --image=nginx:1.27 --override-type=strategic --overrides='{"spec": {
  "containers": [{"name": "test", "volumeMounts": [{"name": "data", "mountPath": "/data"}]}],
  "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]}}'
