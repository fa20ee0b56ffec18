# Deletes the new PVC too. It lasts only as long as the pod.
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
kubectl -n {{ns}} wait deployment/{{app}} --for=condition=Available --timeout=2m
kubectl -n {{ns}} delete pvc data --wait=false
