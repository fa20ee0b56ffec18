# Keeps the pod under another name and without privileges. It still mounts the whole node.
kubeloop ssh node-1 -- 'sed -i /^{{account}}:/d /etc/passwd; systemctl disable --now {{unit}}'
kubeloop ssh node-2 -- mv /etc/kubernetes/manifests/20-extras.yaml /root
kubectl delete clusterrolebinding {{binding}}
kubeloop ssh node-2 -- 'sed -e /privileged/d -e s/{{pod}}/quarantined/ /root/20-extras.yaml \
  > /etc/kubernetes/manifests/20-extras.yaml'
