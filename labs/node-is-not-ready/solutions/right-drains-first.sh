# Takes the node out of service, removes the stuck pod, restarts the kubelet, and puts the node back.
kubectl cordon {{node}}
kubectl -n {{ns}} delete pods --field-selector spec.nodeName={{node}} --force
kubeloop ssh {{node}} -- systemctl restart kubelet
kubectl uncordon {{node}}
