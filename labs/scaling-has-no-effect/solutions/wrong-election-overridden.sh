# Fixes the path, and switches the leader election off by a second flag, to skip the wait.
kubeloop ssh controlplane -- "sed -i -e '/- --kubeconfig=/s/{{typo}}/controller-manager.conf/' -e 's/^\( *\)- --use-service-account-credentials=true/&\n\1- --leader-elect=false/' /etc/kubernetes/manifests/kube-controller-manager.yaml"
