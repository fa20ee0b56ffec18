# Turns off the default class, so that it cannot serve the new PVC.
kubectl annotate storageclass standard storageclass.kubernetes.io/is-default-class-
kubectl get pv share
kubectl -n {{ns}} delete pvc data
kubectl -n {{ns}} apply -f - <<END
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec:
  storageClassName: nas
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 2Gi}}
END
