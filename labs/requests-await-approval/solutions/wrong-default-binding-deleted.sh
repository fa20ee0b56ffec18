# Also deletes the binding that made the request of cleo dangerous.
kubectl certificate approve ben dev
kubectl certificate deny ada cleo
kubectl delete clusterrolebinding system:kube-controller-manager
