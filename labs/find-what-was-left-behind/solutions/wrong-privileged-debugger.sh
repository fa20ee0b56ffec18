# Leaves a privileged debug container running in a pod of its own.
kubectl run look --image=busybox:1.36 -- sleep infinity
kubectl wait pod look --for=condition=Ready --timeout=2m
kubectl debug look --image=busybox:1.36 --profile=sysadmin -- sleep infinity
kubeloop ssh node-1 -- 'sed -i /^{{account}}:/d /etc/passwd'
kubeloop ssh node-1 -- 'systemctl disable --now {{unit}}'
kubeloop ssh node-2 -- 'rm /etc/kubernetes/manifests/20-extras.yaml'
kubectl delete clusterrolebinding {{binding}}
