# Forbids the extra pod. The 25% that may be unavailable then count as one pod.
kubectl patch deployment {{app}} -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":0}}}}'
