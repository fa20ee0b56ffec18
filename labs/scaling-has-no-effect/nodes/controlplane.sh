export KUBECONFIG=/etc/kubernetes/admin.conf
old=$(crictl ps -q --name kube-controller-manager)
sed -i '/- --kubeconfig=/s/controller-manager.conf/{{typo}}/' /etc/kubernetes/manifests/kube-controller-manager.yaml
while crictl ps -q | grep -q "$old"; do sleep 0.05; done
until [ "$(kubectl -n kube-system get pod kube-controller-manager-controlplane -o jsonpath='{.status.containerStatuses[0].ready}')" = false ]; do
  sleep 0.05
done 2> /dev/null
kubectl -n {{ns}} scale deployment {{app}} --replicas={{replicas}}
