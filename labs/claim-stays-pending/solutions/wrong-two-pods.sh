# Binds the PVC, but leaves the application scaled to two pods.
kubectl -n {{ns}} delete pvc data
echo '{"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"data"},"spec":{"storageClassName":"nas","accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"2Gi"}}}}' | kubectl -n {{ns}} apply -f -
kubectl -n {{ns}} scale deploy {{app}} --replicas=2
