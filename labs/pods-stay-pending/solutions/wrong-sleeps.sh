# Replaces the command of cache for debugging, so that Redis never runs.
kubectl -n {{ns}} get events --field-selector reason=FailedScheduling
kubectl -n {{ns}} set resources deployment {{app}} --requests=cpu={{cpu}}m
kubectl -n {{ns}} patch deployment cache -p '{"spec":{"template":{"spec":{"nodeSelector":{"disktype":null,"disk":"ssd"}}}}}'
kubectl -n {{ns}} patch deployment cache -p 'spec: {template: {spec: {containers: [{name: redis, command: [sleep, infinity]}]}}}'
