# Also pastes the mount from the documentation, which hides the application's pages and publishes its data.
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
kubectl -n {{ns}} patch deployment {{app}} --type=merge -p '{"spec":{"template":{"spec":{"volumes":[{"name":"data","persistentVolumeClaim":{"claimName":"data"}}]}}}}'
kubectl -n {{ns}} patch deployment {{app}} --type=json -p '
- {op: add, path: /spec/template/spec/containers/0/volumeMounts/-, value: {name: data, mountPath: /usr/share/nginx/html}}'
