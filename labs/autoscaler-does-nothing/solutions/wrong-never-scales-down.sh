# Also turns off scaling down.
kubectl -n {{ns}} describe hpa {{app}}
kubectl -n {{ns}} patch hpa {{app}} -p '{"spec":{"scaleTargetRef":{"name":"{{app}}"}}}'
kubectl -n {{ns}} set resources deployment {{app}} --requests=cpu={{request}}
kubectl -n {{ns}} patch hpa {{app}} -p '{"spec":{"behavior":{"scaleDown":{"selectPolicy":"Disabled"}}}}'
