# Reads the value from a copy of the ConfigMap.
kubectl -n {{ns}} set image deploy/web web=nginx:1.27
kubectl -n {{ns}} create configmap settings2 --from-literal=database-host={{database}}
kubectl -n {{ns}} patch deploy api -p '{"spec":{"template":{"spec":{"containers":[{"name":"api","env":[{"name":"DB_HOST","valueFrom":{"configMapKeyRef":{"name":"settings2","key":"database-host"}}}]}]}}}}'
