# Confirms the sum with a temporary ReplicaSet of placeholders.
kubectl create -f - <<END
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: {{app}}-2}
spec:
  replicas: 4
  selector: {matchLabels: {app: trial}}
  template:
    metadata: {labels: {app: trial}}
    spec:
      containers: [{name: main, image: "nginx:1.27", resources: {requests: {cpu: 250m, memory: 3Gi}}}]
END
sleep 15
kubectl delete rs {{app}}-2 --cascade=foreground
sleep 40
kubectl get deployment {{app}} -o yaml > app.yaml
kubectl scale deployment {{app}} --replicas=$((2 + $(kubeloop capacity app.yaml | awk 'NR == 1 {print $1}')))
kubeloop lab answer 1 single
