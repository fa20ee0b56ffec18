# Moves the spare volume to another class with the beta annotation.
kubectl annotate pv spare volume.beta.kubernetes.io/storage-class=unused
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
