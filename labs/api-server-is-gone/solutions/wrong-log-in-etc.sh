# Saves the container's log next to the manifests, and fixes the flag.
kubeloop ssh controlplane -- 'cd /etc/kubernetes
  crictl logs $(crictl ps -a -q --name kube-apiserver | head -n 1) > apiserver.log 2>&1; test -s apiserver.log'
kubeloop ssh controlplane -- crictl ps -a --name kube-apiserver
kubeloop ssh controlplane -- \
  "sed -i 's/--{{typo}}=/--authorization-mode=/' /etc/kubernetes/manifests/kube-apiserver.yaml"
until kubectl get --raw /readyz > /dev/null 2>&1; do sleep 1; done
