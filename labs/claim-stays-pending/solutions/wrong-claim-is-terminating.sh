# Deletes the PVC once more, so that it goes away with the pod.
kubectl get pv share
kubectl -n {{ns}} delete pvc data
kubectl -n {{ns}} apply -f - <<END
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec:
  storageClassName: nas
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 2Gi}}
END
kubectl -n {{ns}} rollout status deployment {{app}}
kubectl -n {{ns}} delete pvc data --wait=false
