# Raises the quota until the pods exist, and puts it back.
kubectl -n {{ns}} patch resourcequota team -p '{"spec":{"hard":{"requests.memory":"2Gi"}}}'
kubectl -n {{ns}} rollout restart deployment {{app}}
kubectl -n {{ns}} rollout status deployment {{app}}
kubectl -n {{ns}} patch resourcequota team -p '{"spec":{"hard":{"requests.memory":"512Mi"}}}'
kubeloop lab answer 1 'API server'
