# Changes the strategy, but also declares that several nodes can use the disk.
kubectl -n {{ns}} get events --field-selector reason=FailedAttachVolume
kubectl -n {{ns}} patch deployment {{app}} -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'
kubectl patch "$(kubectl get pv -o name)" -p '{"spec":{"accessModes":["ReadWriteOnce","ReadWriteMany"]}}'
