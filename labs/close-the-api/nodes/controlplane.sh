sed -i s/--enable-admission-plugins=/--disable-admission-plugins=/ /etc/kubernetes/manifests/kube-apiserver.yaml
key=/var/lib/kubelet/pki/kubelet-client-current.pem
until curl -fsk --cert $key --key $key -X PATCH -H 'Content-Type: application/merge-patch+json' -d '{}' \
  'https://172.18.0.1:6443/api/v1/nodes/node-1?dryRun=All' > /dev/null; do sleep 0.1; done
# The kubelet replaces the mirror pod a moment later.
until kubectl --kubeconfig /etc/kubernetes/admin.conf -n kube-system get pod kube-apiserver-controlplane -o yaml |
  grep -q disable-admission-plugins; do sleep 0.1; done
