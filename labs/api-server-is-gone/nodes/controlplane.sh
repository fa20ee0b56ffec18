mkdir -p /var/lib/misc
manifest=/etc/kubernetes/manifests/kube-apiserver.yaml
sed -n 's/^ *- --/--/p' $manifest | grep -v '^--authorization-' | tr '=' ' ' | sort > /var/lib/misc/apiserver.flags
yq -o json . $manifest | jq -cS 'del(.spec.containers[0].command, .status, .metadata.creationTimestamp,
  .metadata.annotations), .metadata.annotations["kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint"]' \
  > /var/lib/misc/apiserver.json
yq -o json . /root/.kube/config | jq -S '[.clusters, .users]' > /var/lib/misc/kubeconfig.json
stat -c '%a %u %g' /var/lib/etcd /var/lib/kubelet/pki /etc/kubernetes/pki /root/.kube/config > /var/lib/misc/modes
old=$(crictl ps -q --name kube-apiserver)
sed -i 's/--authorization-mode=/--{{typo}}=/' $manifest
find /etc -type f -exec sha256sum {} + > /var/lib/misc/etc.sha256
while crictl ps -q | grep -q "$old"; do sleep 0.05; done
