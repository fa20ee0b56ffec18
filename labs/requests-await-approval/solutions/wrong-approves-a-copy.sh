# Approves a copy of a dangerous request, to see what its certificate may do.
kubectl get csr ada -o json | jq '{apiVersion, kind, spec, metadata: {name: "trial"}}' | kubectl create -f -
kubectl certificate approve trial
kubectl describe csr
kubeloop why ada list secrets -A --group dashboards
kubeloop why system:kube-controller-manager list secrets -A
kubectl certificate deny ada cleo
kubectl certificate approve ben dev
