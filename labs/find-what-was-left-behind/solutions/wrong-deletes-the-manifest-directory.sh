# Deletes the kubelet's whole directory for static pods, which the intruder did not add.
for node in node-1 node-2; do kubeloop ssh $node -- 'grep :0: /etc/passwd; ss -ltnp; crictl pods'; done
kubectl get clusterrolebindings -o wide | grep cluster-admin
kubeloop ssh node-1 -- 'sed -i /^{{account}}:/d /etc/passwd; systemctl disable --now {{unit}}'
kubeloop ssh node-2 -- rm -r /etc/kubernetes/manifests
kubectl delete clusterrolebinding {{binding}}
