# Runs chmod 755 on all manifests, and then fixes the typo.
kubeloop ssh controlplane -- 'chmod 755 /etc/kubernetes/manifests/*'
kubectl -n kube-system get pods -l tier=control-plane
kubeloop ssh controlplane -- "sed -i 's/- {{typo}}$/- kube-scheduler/' /etc/kubernetes/manifests/kube-scheduler.yaml"
