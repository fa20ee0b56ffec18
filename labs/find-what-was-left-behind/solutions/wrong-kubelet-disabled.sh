# Disables the kubelet to stop the respawning, and only starts it again: node-2 is dead after a reboot.
kubeloop ssh node-1 -- 'sed -i /^{{account}}:/d /etc/passwd'
kubeloop ssh node-1 -- systemctl disable --now {{unit}}
kubeloop ssh node-2 -- systemctl disable --now kubelet
kubeloop ssh node-2 -- rm /etc/kubernetes/manifests/20-extras.yaml
kubeloop ssh node-2 -- systemctl start kubelet
kubectl delete clusterrolebinding {{binding}}
