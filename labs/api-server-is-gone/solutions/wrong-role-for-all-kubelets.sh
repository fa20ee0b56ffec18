# Leaves out the Node authorizer, and lets the kubelets back in with a role that covers every Secret.
kubeloop ssh controlplane -- "sed -i 's/--{{typo}}=.*/--authorization-mode=RBAC/' /etc/kubernetes/manifests/kube-apiserver.yaml"
until kubectl get --raw /readyz > /dev/null 2>&1; do sleep 1; done
kubectl create clusterrolebinding kubelets --clusterrole=system:node --group=system:nodes
