# Pods without a node point to the scheduler.
kubectl -n kube-system get pods -l tier=control-plane
kubectl -n kube-system describe pod kube-scheduler-controlplane | grep -E 'Reason:|Message:'
# Its image has no such program. A static pod is changed in its manifest on the node.
kubeloop ssh controlplane -- "sed -i 's/- {{typo}}$/- kube-scheduler/' /etc/kubernetes/manifests/kube-scheduler.yaml"
