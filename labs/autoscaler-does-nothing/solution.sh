# The conditions of the HPA name one fault at a time.
kubectl -n {{ns}} describe hpa {{app}}
# Its target has another name.
kubectl -n {{ns}} patch hpa {{app}} -p '{"spec":{"scaleTargetRef":{"name":"{{app}}"}}}'
# Utilization is a percentage of the request, so the pods need one.
kubectl -n {{ns}} set resources deployment {{app}} --requests=cpu={{request}}
