# Gives the intruder's account another user ID, with which it can still log in.
kubeloop ssh node-1 -- 'usermod -u 4000 {{account}}; systemctl disable --now {{unit}}'
kubeloop ssh node-2 -- mv /etc/kubernetes/manifests/20-extras.yaml /root
kubectl delete clusterrolebinding {{binding}}
