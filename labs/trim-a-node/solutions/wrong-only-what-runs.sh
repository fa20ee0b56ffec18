# Looks only at what runs, and misses the service that waits for the next boot.
kubeloop ssh node-1 -- systemctl disable --now {{first}} bluetooth
