# Starts the kubelet, but also deletes and recreates the Deployment to get a new pod.
kubeloop ssh {{node}} -- systemctl start kubelet
kubectl -n {{ns}} get deployment {{app}} -o yaml | kubectl replace --force -f -
