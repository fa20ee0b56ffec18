# Tests the kubelet of the worker with a static pod, and leaves it there.
kubectl run test --image=nginx:1.27 --dry-run=client -o yaml |
  kubeloop ssh node-1 -- 'cat > /etc/kubernetes/manifests/test.yaml'
kubectl -n kube-system get pods -l tier=control-plane
kubeloop ssh controlplane -- "sed -i 's/- {{typo}}$/- kube-scheduler/' /etc/kubernetes/manifests/kube-scheduler.yaml"
