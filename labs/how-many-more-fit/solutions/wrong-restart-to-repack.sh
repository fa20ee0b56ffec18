# Restarts the Deployment to repack its pods, then scales.
kubectl rollout restart deployment {{app}}
kubectl rollout status deployment {{app}}
sleep 40
kubectl get deployment {{app}} -o yaml > app.yaml
kubectl scale deployment {{app}} --replicas=$((2 + $(kubeloop capacity app.yaml | awk 'NR == 1 {print $1}')))
kubeloop lab answer 1 single
