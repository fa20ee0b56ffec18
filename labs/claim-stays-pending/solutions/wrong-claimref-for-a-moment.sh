# Edits the volume to reserve it, then removes the reservation.
kubectl patch pv share -p '{"spec":{"claimRef":{"namespace":"{{ns}}","name":"data"}}}'
sleep 20
kubectl patch pv share --type=json -p '[{"op":"remove","path":"/spec/claimRef"}]'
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
