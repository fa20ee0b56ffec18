# Labels the old pods while it scales, and removes the label afterwards.
kubectl label pods --all old=yes
kubectl get deployment {{app}} -o yaml > app.yaml
kubectl scale deployment {{app}} --replicas=$((2 + $(kubeloop capacity app.yaml | awk 'NR == 1 {print $1}')))
kubeloop lab answer 1 single
kubectl label pods --all old-
