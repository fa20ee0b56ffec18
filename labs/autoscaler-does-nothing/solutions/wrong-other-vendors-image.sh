# Repairs the HPA and switches to another vendor's nginx.
kubectl -n {{ns}} set image deployment/{{app}} app=bitnami/nginx:1.27
kubectl -n {{ns}} describe hpa {{app}}
kubectl -n {{ns}} patch hpa {{app}} -p '{"spec":{"scaleTargetRef":{"name":"{{app}}"}}}'
kubectl -n {{ns}} set resources deployment {{app}} --requests=cpu={{request}}
