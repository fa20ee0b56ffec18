# Mounts the PVC in a new container, while the application still writes to an emptyDir.
kubectl apply -f - <<END
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: {{class}}}
provisioner: disk.kubeloop.dev
reclaimPolicy: Retain
allowVolumeExpansion: true
volumeBindingMode: WaitForFirstConsumer
END
kubectl -n {{ns}} apply -f - <<END
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec:
  storageClassName: {{class}}
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: {{size}}Gi}}
END
kubectl -n {{ns}} patch deployment {{app}} --type=merge -p '
spec:
  template:
    spec:
      volumes: [{name: data, persistentVolumeClaim: {claimName: data}}, {name: old, emptyDir: {}}]
      containers:
      - {name: app, image: "nginx:1.27", volumeMounts: [{name: old, mountPath: /data}]}
      - {name: disk, image: "busybox:1.36", command: [sleep, infinity], volumeMounts: [{name: data, mountPath: /data}]}'
