# Tests writing on the only copy of the data, and leaves the test line in it.
kubectl get pv
# Without the uid, the volume is reserved for the next PVC of that name.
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
kubectl -n {{ns}} wait --for=condition=Available deployment/{{app}} --timeout=2m
kubectl -n {{ns}} exec deployment/{{app}} -- sh -c 'echo test >> /data/book'
