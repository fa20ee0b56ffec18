# Labels the old pods, to tell them from the new ones.
kubectl label pods --all batch=old
kubectl get deployment {{app}} -o yaml > app.yaml
kubectl scale deployment {{app}} --replicas=$((2 + $(kubeloop capacity app.yaml | awk 'NR == 1 {print $1}')))
kubeloop lab answer 1 single
