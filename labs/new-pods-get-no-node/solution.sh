# The scheduler's container cannot start, because there is no such program in its image.
kubectl -n kube-system get pods -l tier=control-plane
kubectl -n kube-system describe pod kube-scheduler-controlplane
kubeloop ssh controlplane -- "sed -i 's/- {{typo}}$/- kube-scheduler/' /etc/kubernetes/manifests/kube-scheduler.yaml"
