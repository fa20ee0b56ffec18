kubectl describe csr
kubeloop why ada list secrets -A --group dashboards
kubeloop why system:kube-controller-manager list secrets -A
kubectl certificate deny ada cleo
kubectl certificate approve ben dev
