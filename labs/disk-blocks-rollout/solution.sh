kubectl -n {{ns}} get events --field-selector reason=FailedAttachVolume
kubectl -n {{ns}} patch deployment {{app}} -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'
