# Starts the kubelet, and then adds a misspelled flag, which stops it at its next start.
kubeloop ssh {{node}} -- systemctl start kubelet
kubeloop ssh {{node}} -- 'echo KUBELET_EXTRA_ARGS=--fail-swap=false > /etc/default/kubelet'
