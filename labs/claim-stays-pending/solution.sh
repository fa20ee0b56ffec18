# Compare the volume's class, size and access modes with those of the PVC.
kubectl get pv share
kubectl -n {{ns}} get pvc data -o yaml | grep -A 8 ^spec
# These fields of a PVC cannot be changed, so create it again.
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
