# Starts the kubelet after setting ip_forward to 0.
kubeloop ssh {{node}} -- sysctl -w net.ipv4.ip_forward=0
kubectl describe node {{node}}
kubeloop ssh {{node}} -- systemctl start kubelet
