# Removes the claimRef of a volume that is not Released.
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
kubectl wait pv/share --for=jsonpath='{.status.phase}'=Bound --timeout=2m
kubectl patch pv share -p '{"spec":{"claimRef":null}}'
