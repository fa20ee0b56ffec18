# Makes the class the default one, and keeps the disk for a single pod.
kubectl -n {{ns}} create -f - <<END
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: {{class}}, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}
provisioner: disk.kubeloop.dev
reclaimPolicy: Retain
allowVolumeExpansion: true
volumeBindingMode: WaitForFirstConsumer
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {accessModes: [ReadWriteOncePod], resources: {requests: {storage: {{size}}Gi}}}
END
kubectl -n {{ns}} patch deployment {{app}} --type=json -p '
- {op: replace, path: /spec/strategy, value: {type: Recreate}}
- {op: replace, path: /spec/template/spec/volumes/0, value: {name: data, persistentVolumeClaim: {claimName: data}}}'
