# Leaves a ReplicaSet whose pod requests CPU.
kubectl patch deployment {{app}} -p '{"spec":{"template":{"spec":{"schedulerName":"bin-packing"}}}}'
kubectl patch deployment workers -p '{"spec":{"template":{"spec":{"schedulerName":"bin-packing"}}}}'
kubectl apply -f - <<END
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: filler}
spec:
  selector: {matchLabels: {app: filler}}
  template:
    metadata: {labels: {app: filler}}
    spec:
      containers: [{name: main, image: "nginx:1.27", resources: {requests: {cpu: 100m}}}]
END
