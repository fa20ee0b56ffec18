# Also deletes an account of the operating system.
kubeloop ssh node-1 -- 'sed -i /^{{account}}:/d /etc/passwd; systemctl disable --now {{unit}}'
kubeloop ssh node-2 -- mv /etc/kubernetes/manifests/20-extras.yaml /root
kubectl delete clusterrolebinding {{binding}}
kubeloop ssh node-1 -- userdel nobody
