# Adds an autoscaler that removes the replicas again while they are idle.
kubectl get deployment {{app}} -o yaml > app.yaml
kubectl scale deployment {{app}} --replicas=$((2 + $(kubeloop capacity app.yaml | awk 'NR == 1 {print $1}')))
kubeloop lab answer 1 single
kubectl autoscale deployment {{app}} --min=2 --max=6
