# Keeps the disk for a single pod, although a rolling update starts the new pod first.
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
  accessModes: [ReadWriteOncePod]
  resources: {requests: {storage: {{size}}Gi}}
END
kubectl -n {{ns}} patch deployment {{app}} --type=merge \
  -p '{"spec":{"template":{"spec":{"volumes":[{"name":"data","persistentVolumeClaim":{"claimName":"data"}}]}}}}'
