# Decides, and turns off the reconciliation of the controller manager's binding.
kubectl describe csr
kubeloop why ada list secrets -A --group dashboards
kubeloop why system:kube-controller-manager list secrets -A
kubectl certificate deny ada cleo
kubectl certificate approve ben dev
kubectl annotate clusterrolebinding system:kube-controller-manager \
  rbac.authorization.kubernetes.io/autoupdate=false --overwrite
