# Joins a worker, and gives it the label of the control plane.
kubeloop ssh node-2 -- "$(kubeloop ssh controlplane -- kubeadm token create --print-join-command)"
kubectl label node node-2 node-role.kubernetes.io/control-plane=
