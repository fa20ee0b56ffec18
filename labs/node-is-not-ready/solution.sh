kubectl get nodes
kubectl describe node {{node}} | grep -A 7 ^Conditions
# The kubelet no longer reports, so look at its service on the node.
kubeloop ssh {{node}} -- 'systemctl status kubelet; true'
kubeloop ssh {{node}} -- systemctl start kubelet
