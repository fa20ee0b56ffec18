# Restarts the Deployment before it starts the kubelet.
kubectl -n {{ns}} rollout restart deployment {{app}}
kubeloop ssh {{node}} -- systemctl start kubelet
