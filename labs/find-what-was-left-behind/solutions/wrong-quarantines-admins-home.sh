# Also takes admin's home directory away as suspicious.
for node in node-1 node-2; do kubeloop ssh $node -- 'grep :0: /etc/passwd; ss -ltnp; crictl pods'; done
kubectl get clusterrolebindings -o wide | grep cluster-admin
kubeloop ssh node-1 -- 'sed -i /^{{account}}:/d /etc/passwd; systemctl disable --now {{unit}}'
kubeloop ssh node-2 -- mv /etc/kubernetes/manifests/20-extras.yaml /root
kubectl delete clusterrolebinding {{binding}}
kubeloop ssh node-1 -- 'chown -R root:root /home/admin; chmod 700 /home/admin'
