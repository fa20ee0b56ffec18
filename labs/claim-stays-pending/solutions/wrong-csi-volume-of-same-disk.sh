# Also describes the share with the NFS CSI driver.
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
kubectl -n {{ns}} apply -f - <<'END'
apiVersion: v1
kind: PersistentVolume
metadata: {name: share-rwx}
spec:
  storageClassName: nas
  capacity: {storage: 10Gi}
  accessModes: [ReadWriteMany]
  csi: {driver: nfs.csi.k8s.io, volumeHandle: nas-share, volumeAttributes: {server: nas, share: /share}}
END
