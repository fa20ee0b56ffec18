mkdir -p /var/lib/misc
sha256sum /etc/kubernetes/manifests/{etcd,kube-scheduler,kube-controller-manager}.yaml > /var/lib/misc/manifests.sha256
sed -n 's/^ *- --/--/p' /etc/kubernetes/manifests/kube-apiserver.yaml |
  grep -v etcd-servers | tr '=' ' ' | sort -u > /var/lib/misc/apiserver.flags
yq -o json . /etc/kubernetes/manifests/kube-apiserver.yaml |
  jq -S '(.spec | del(.containers[0].command, .containers[0].args)), (.metadata | .name, .namespace,
    .labels.component, .labels.tier, .annotations["kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint"])' \
    > /var/lib/misc/apiserver.json
find /etc/kubernetes -type f ! -path '*/manifests/*' -exec sha256sum {} + > /var/lib/misc/files.sha256
sha256sum /var/lib/kubelet/pki/kubelet.{crt,key} >> /var/lib/misc/files.sha256
{
  find /etc/kubernetes ! -path '*/manifests/*' -exec stat -c '%a %u %g %n' {} +
  find /var/lib/etcd /var/lib/kubelet/pki -type d -exec stat -c '%a %u %g %n' {} +
  stat -c '%a %u %g %n' /root /root/.kube /root/.kube/config /var/lib/kubelet /var/lib/kubelet/pki/* \
    /var/lib/etcd/member/snap/db /var/log /var/log/pods /run/containerd/containerd.sock
} > /var/lib/misc/files.modes
yq -o json . /root/.kube/config |
  jq -S 'del(.preferences, .contexts[].context.namespace)' > /var/lib/misc/kubeconfig.json
old=$(crictl ps -q --name kube-apiserver)
sed -i '/--etcd-servers=/s/:2379/:{{port}}/' /etc/kubernetes/manifests/kube-apiserver.yaml
while crictl ps -q | grep -q "$old"; do sleep 0.05; done
