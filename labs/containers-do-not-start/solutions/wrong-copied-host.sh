# Copies the value, and loads the ConfigMap too.
kubectl -n {{ns}} set image deploy/web web=nginx:1.27
kubectl -n {{ns}} set env deploy/api DB_HOST={{database}}
kubectl -n {{ns}} set env deploy/api --from=configmap/settings
