# Protects the only copy with the mount option ro and leaves it: the application cannot write.
kubectl patch pv share -p '{"spec":{"mountOptions":["ro"]}}'
kubectl patch pv share --type=json -p '[{"op":"remove","path":"/spec/claimRef"}]'
kubectl -n {{ns}} apply -f - <<END
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {storageClassName: nas, volumeName: share, accessModes: [ReadWriteOnce], resources: {requests: {storage: 2Gi}}}
END
kubectl -n {{ns}} rollout status deployment {{app}}
kubectl -n {{ns}} exec deploy/{{app}} -- touch /data/probe || true
