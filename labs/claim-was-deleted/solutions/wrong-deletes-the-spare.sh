# Deletes the empty volume, so that the PVC cannot get it.
kubectl delete pv spare
kubectl get pv
kubectl patch pv share -p '{"spec":{"claimRef":{"uid":null}}}'
kubectl -n {{ns}} apply -f - <<END
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec:
  storageClassName: nas
  volumeName: share
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 2Gi}}
END
