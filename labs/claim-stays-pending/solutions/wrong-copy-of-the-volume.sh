# Leaves a larger copy of the volume, which offers the same disk to another PVC.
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
kubectl create -f - <<END
apiVersion: v1
kind: PersistentVolume
metadata: {name: share-large}
spec: {storageClassName: nas, capacity: {storage: 10Gi}, accessModes: [ReadWriteMany], nfs: {server: nas, path: /share}}
END
