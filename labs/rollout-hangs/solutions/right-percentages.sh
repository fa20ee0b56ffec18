# Forbids the extra pod, and lets half of the pods be unavailable.
kubectl -n {{ns}} patch deployment {{app}} -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":"0%","maxUnavailable":"50%"}}}}'
