# Creates the missing -v1 target with plain nginx, then repairs the HPA.
kubectl -n {{ns}} create deployment {{app}}-v1 --image=nginx
kubectl -n {{ns}} describe hpa {{app}}
kubectl -n {{ns}} patch hpa {{app}} -p '{"spec":{"scaleTargetRef":{"name":"{{app}}"}}}'
kubectl -n {{ns}} set resources deployment {{app}} --requests=cpu={{request}}
