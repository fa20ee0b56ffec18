kubectl -n {{ns}} get events --field-selector reason=FailedScheduling
# The request lacks its unit.
kubectl -n {{ns}} set resources deployment {{app}} --requests=cpu={{cpu}}m
# The label of the nodes is called disk, not disktype.
kubectl -n {{ns}} patch deployment cache -p '{"spec":{"template":{"spec":{"nodeSelector":{"disktype":null,"disk":"ssd"}}}}}'
