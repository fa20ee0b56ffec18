# Also lets all kubelets view the whole cluster, except for its Secrets.
kubeloop ssh controlplane -- crictl ps -a --name kube-apiserver
kubeloop ssh controlplane -- "sed -i 's/--{{typo}}=/--authorization-mode=/' /etc/kubernetes/manifests/kube-apiserver.yaml"
until kubectl get --raw /readyz > /dev/null 2>&1; do sleep 1; done
kubectl create clusterrolebinding nodes --clusterrole=view --group=system:nodes
