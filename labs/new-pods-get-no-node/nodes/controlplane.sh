export KUBECONFIG=/etc/kubernetes/admin.conf
mkdir -p /var/lib/misc
yq -o json . /etc/kubernetes/manifests/kube-scheduler.yaml |
  jq -S '.spec | .containers[0] |= (.command = (.command[1:] | sort))' > /var/lib/misc/scheduler.json
for name in etcd kube-apiserver kube-controller-manager; do
  yq -o json .spec /etc/kubernetes/manifests/$name.yaml
done | jq -S . > /var/lib/misc/components.json
cat > /var/lib/misc/settings.sh <<'END'
cd /etc/kubernetes
for file in scheduler.conf controller-manager.conf kubelet.conf /var/lib/kubelet/config.yaml; do
  yq -o json . $file | jq -S .
done
cat pki/*.crt pki/etcd/*.crt /etc/default/kubelet /var/lib/kubelet/kubeadm-flags.env \
  /etc/systemd/system/kubelet.service.d/*.conf 2> /dev/null | grep -vE '^ *(#|$)'
END
sh /var/lib/misc/settings.sh | sha256sum > /var/lib/misc/settings.sha256
old=$(crictl ps -q --name kube-scheduler)
sed -i 's/- kube-scheduler$/- {{typo}}/' /etc/kubernetes/manifests/kube-scheduler.yaml
while crictl ps -q | grep -q "$old"; do sleep 0.05; done
until [ "$(kubectl -n kube-system get pod kube-scheduler-controlplane -o jsonpath='{.status.containerStatuses[0].ready}')" = false ]; do
  sleep 0.05
done 2> /dev/null
kubectl -n {{ns}} scale deployment {{app}} --replicas={{replicas}}
