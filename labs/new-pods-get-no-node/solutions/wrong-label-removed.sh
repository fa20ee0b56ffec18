# Removes a label from the manifest too.
kubectl -n kube-system get pods -l tier=control-plane
kubeloop ssh controlplane -- "sed -i '/tier: control-plane/d; s/- {{typo}}$/- kube-scheduler/' /etc/kubernetes/manifests/kube-scheduler.yaml"
