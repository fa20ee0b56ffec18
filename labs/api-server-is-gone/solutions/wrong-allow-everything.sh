# The API server starts, but allows everything to everybody.
kubeloop ssh controlplane -- "sed -i 's/--{{typo}}=.*/--authorization-mode=AlwaysAllow/' /etc/kubernetes/manifests/kube-apiserver.yaml"
until kubectl get --raw /readyz > /dev/null 2>&1; do sleep 1; done
