# Starts the kubelet, but leaves a taint that keeps the next pod away.
kubeloop ssh {{node}} -- systemctl start kubelet
kubectl -n {{ns}} wait deployment/{{app}} --for=condition=Available --timeout=2m
kubectl taint node {{node}} maintenance:NoSchedule
