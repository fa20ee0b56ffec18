# Stops the services and masks them, so that nothing can start them.
kubeloop ssh node-1 -- systemctl stop {{first}} bluetooth
kubeloop ssh node-1 -- systemctl mask {{first}} {{second}} bluetooth
