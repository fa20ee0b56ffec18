# "Kubelet stopped posting node status."
kubectl describe node {{node}}
kubeloop ssh {{node}} -- systemctl start kubelet
