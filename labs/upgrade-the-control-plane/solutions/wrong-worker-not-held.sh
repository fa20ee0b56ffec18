# Releases the worker's packages too, so that any upgrade of the machine replaces them.
kubeloop ssh controlplane -- 'apt-get update; apt-mark unhold kubeadm kubelet kubectl; apt-get install -y kubeadm={{version}}-1.1'
kubeloop ssh controlplane -- kubeadm upgrade apply -y v{{version}}
kubeloop ssh controlplane -- 'apt-get install -y kubelet={{version}}-1.1 kubectl={{version}}-1.1; apt-mark hold kubeadm kubelet kubectl; systemctl daemon-reload; systemctl restart kubelet'
kubeloop ssh node-1 -- apt-mark unhold kubeadm kubelet kubectl
