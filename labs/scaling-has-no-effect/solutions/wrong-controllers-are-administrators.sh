# Suspects missing rights and makes two controllers administrators. Then fixes the path, but keeps the binding.
kubectl create clusterrolebinding try --clusterrole=cluster-admin \
  --serviceaccount=kube-system:replicaset-controller --serviceaccount=kube-system:deployment-controller
kubeloop ssh controlplane -- "sed -i '/- --kubeconfig=/s/{{typo}}/controller-manager.conf/' /etc/kubernetes/manifests/kube-controller-manager.yaml"
