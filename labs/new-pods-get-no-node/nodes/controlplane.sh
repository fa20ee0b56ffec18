export KUBECONFIG=/etc/kubernetes/admin.conf
mkdir -p /var/lib/misc
yq -o json . /etc/kubernetes/manifests/kube-scheduler.yaml |
  jq -S '.spec + {labels: .metadata.labels} | .containers[0] |= (.command = (.command[1:] | sort))' > /var/lib/misc/scheduler.json
for name in etcd kube-apiserver kube-controller-manager; do
  yq -o json .spec /etc/kubernetes/manifests/$name.yaml
done | jq -S . > /var/lib/misc/components.json
find /etc/kubernetes -type f ! -path '*/manifests/*' -exec sha256sum {} + > /var/lib/misc/files.sha256
find /etc/kubernetes -type f ! -name kube-scheduler.yaml -exec stat -c '%a %u %g %n' {} + > /var/lib/misc/files.modes
old=$(crictl ps -q --name kube-scheduler)
sed -i 's/- kube-scheduler$/- {{typo}}/' /etc/kubernetes/manifests/kube-scheduler.yaml
while crictl ps -q | grep -q "$old"; do sleep 0.05; done
until [ "$(kubectl -n kube-system get pod kube-scheduler-controlplane -o jsonpath='{.status.containerStatuses[0].ready}')" = false ]; do
  sleep 0.05
done 2> /dev/null
kubectl -n {{ns}} scale deployment {{app}} --replicas={{replicas}}
