kubectl -n {{ns}} get events --field-selector reason=FailedScheduling
# There is no room for a third pod, so let an old pod go before its replacement starts.
kubectl -n {{ns}} patch deployment {{app}} -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":1}}}}'
