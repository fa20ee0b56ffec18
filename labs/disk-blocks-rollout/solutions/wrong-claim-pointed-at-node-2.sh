# Sets selected-node on the claim, and then changes the strategy.
kubectl -n {{ns}} annotate pvc data volume.kubernetes.io/selected-node=node-2 --overwrite
kubectl -n {{ns}} get events --field-selector reason=FailedAttachVolume
kubectl -n {{ns}} patch deployment {{app}} -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'
