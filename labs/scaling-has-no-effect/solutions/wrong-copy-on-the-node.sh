# Makes the file on the node, where the container cannot see it.
kubeloop ssh controlplane -- cp /etc/kubernetes/controller-manager.conf /etc/kubernetes/{{typo}}
