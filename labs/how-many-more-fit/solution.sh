# `kubeloop capacity` counts how many more such pods the scheduler would place.
kubectl get deployment {{app}} -o yaml > app.yaml
kubeloop capacity app.yaml
# Add that number to the two that run.
kubectl scale deployment {{app}} --replicas=$((2 + $(kubeloop capacity app.yaml | awk 'NR == 1 {print $1}')))
kubeloop lab answer 1 single
