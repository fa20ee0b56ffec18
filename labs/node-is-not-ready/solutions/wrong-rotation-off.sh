# Suspects the kubelet's certificate, and leaves its rotation off.
kubeloop ssh {{node}} -- 'sed -i /rotateCertificates/s/true/false/ /var/lib/kubelet/config.yaml; systemctl start kubelet'
