# Renews only the certificate with which the API server serves.
kubeloop ssh controlplane -- 'kubeadm certs renew apiserver'
