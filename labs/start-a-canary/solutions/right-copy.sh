# Copies the stable Deployment, without replicas at first.
percent={{percent}}
kubectl -n {{ns}} get deployment {{app}} -o yaml |
  sed 's/^  name: .*/&-canary/; s/stable/next/; s/nginx:1.26/nginx:1.27/; s/^  replicas: .*/  replicas: 0/' |
  kubectl create -f -
kubectl -n {{ns}} scale deployment {{app}} --replicas=$((10 - percent / 10))
kubectl -n {{ns}} scale deployment {{app}}-canary --replicas=$((percent / 10))
