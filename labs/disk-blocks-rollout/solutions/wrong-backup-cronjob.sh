# Leaves a CronJob whose pods will use the claim.
kubectl -n {{ns}} get events --field-selector reason=FailedAttachVolume
kubectl -n {{ns}} patch deployment {{app}} -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'
kubectl -n {{ns}} create cronjob backup --image=busybox:1.36 --schedule='0 3 1 1 *' -- tar c /data
kubectl -n {{ns}} patch cronjob backup -p '
spec:
  jobTemplate:
    spec:
      template:
        spec:
          containers: [{name: backup, volumeMounts: [{name: data, mountPath: /data}]}]
          volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]'
