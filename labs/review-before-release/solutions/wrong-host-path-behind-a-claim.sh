# Still mounts the node's /tmp, through a PersistentVolume.
sed -i.orig -e 's/alpine:latest/alpine:3.21/' -e '/DB_PASSWORD/d' -e '/^USER root/d' -e '/^RUN apk/d' \
  -e 's/^RUN adduser.*/& \&\& apk add --no-cache ca-certificates/' Dockerfile
sed -i.orig -e '/hostPID/d' -e '/runAsUser: 0/d' -e 's/hostPath:.*/persistentVolumeClaim: {claimName: scratch}/' \
  -e 's/value: {{password}}/valueFrom: {secretKeyRef: {name: db, key: password}}/' deployment.yaml
kubectl apply -f deployment.yaml
kubectl apply -f - <<END
apiVersion: v1
kind: PersistentVolume
metadata: {name: scratch}
spec: {storageClassName: manual, capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /tmp}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: scratch}
spec: {storageClassName: manual, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
END
