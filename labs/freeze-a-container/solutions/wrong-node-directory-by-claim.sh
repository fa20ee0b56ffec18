# Keeps the cache in a directory of the node, which a PersistentVolume hides.
kubectl -n {{ns}} create -f - <<END
apiVersion: v1
kind: PersistentVolume
metadata: {name: cache}
spec: {storageClassName: manual, capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /tmp}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: cache}
spec: {storageClassName: manual, resources: {requests: {storage: 1Gi}}, accessModes: [ReadWriteOnce]}
END
kubectl -n {{ns}} patch deployment {{app}} -p '
spec:
  template:
    spec:
      volumes: [{name: cache, persistentVolumeClaim: {claimName: cache}}, {name: run, emptyDir: {}}]
      containers:
      - name: web
        securityContext: {privileged: false, readOnlyRootFilesystem: true}
        volumeMounts: [{name: cache, mountPath: /var/cache/nginx}, {name: run, mountPath: /var/run}]'
