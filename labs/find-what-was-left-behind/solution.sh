# Look for further accounts with UID 0, listening processes, and pods that nobody scheduled.
kubeloop ssh node-1 -- 'grep :0: /etc/passwd; ss -ltnp; crictl pods; grep -rs {{port}} /etc/systemd/system; true'
kubeloop ssh node-2 -- 'grep :0: /etc/passwd; ss -ltnp; crictl pods; grep -r privileged /etc/kubernetes/manifests'
# Look also for bindings that give everything to a ServiceAccount.
kubectl get clusterrolebindings -o wide | grep cluster-admin | tr -s ' '
# Remove the account, and the service that listens.
kubeloop ssh node-1 -- 'sed -i /^{{account}}:/d /etc/passwd; systemctl disable --now {{unit}}'
# Deleting a mirror pod does not end a static pod. Take its manifest away.
kubeloop ssh node-2 -- mv /etc/kubernetes/manifests/20-extras.yaml /root
kubectl delete clusterrolebinding {{binding}}
