# Suspects the authorization of the kubelet, and turns it off.
kubeloop ssh {{node}} -- 'sed -i s/Webhook/AlwaysAllow/ /var/lib/kubelet/config.yaml; systemctl start kubelet'
