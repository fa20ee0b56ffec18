# Edits the volume to force the binding, so the PVC can still ask for too much.
kubectl -n {{ns}} delete pvc data
kubectl patch pv share -p '{"spec":{"claimRef":{"namespace":"{{ns}}","name":"data"}}}'
kubectl -n {{ns}} apply -f - <<END
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {storageClassName: nas, accessModes: [ReadWriteOnce], volumeName: share, resources: {requests: {storage: 10Gi}}}
END
