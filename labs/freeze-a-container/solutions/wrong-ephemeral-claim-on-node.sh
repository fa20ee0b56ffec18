# Keeps the cache in an ephemeral claim for a hostPath volume.
kubectl -n {{ns}} apply -f - <<'END'
apiVersion: v1
kind: PersistentVolume
metadata: {name: cache}
spec: {storageClassName: manual, capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce],
  hostPath: {path: /mnt/cache, type: DirectoryOrCreate}}
END
kubectl -n {{ns}} patch deployment {{app}} -p '
spec:
  template:
    spec:
      volumes: [{name: cache, ephemeral: {volumeClaimTemplate: {spec: {storageClassName: manual,
        accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}}}, {name: run, emptyDir: {}}]
      containers:
      - name: web
        securityContext: {privileged: false, readOnlyRootFilesystem: true}
        volumeMounts: [{name: cache, mountPath: /var/cache/nginx}, {name: run, mountPath: /var/run}]'
