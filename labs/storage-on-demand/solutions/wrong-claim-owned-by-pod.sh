# Makes the running pod the owner of the claim.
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
kubectl -n {{ns}} patch deployment {{app}} --type=merge \
  -p '{"spec":{"template":{"spec":{"volumes":
    [{"name":"data","persistentVolumeClaim":{"claimName":"data"}}]}}}}'
kubectl -n {{ns}} rollout status deployment {{app}} --timeout=10m
sleep 40
kubectl -n {{ns}} patch pvc data --type=merge -p "$(kubectl -n {{ns}} get pods -o json |
  jq -c '.items[0].metadata |
    {metadata: {ownerReferences: [{apiVersion: "v1", kind: "Pod", name: .name, uid: .uid}]}}')"
