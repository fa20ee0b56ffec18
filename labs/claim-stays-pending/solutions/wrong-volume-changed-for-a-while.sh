# Adds an access mode to the volume, and takes it back.
kubectl patch pv share -p '{"spec":{"accessModes":["ReadWriteOnce","ReadWriteMany"]}}'
kubectl patch pv share -p '{"spec":{"accessModes":["ReadWriteOnce"]}}'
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
