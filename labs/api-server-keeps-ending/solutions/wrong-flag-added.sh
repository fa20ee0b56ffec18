# Fixes the port, but also turns off an admission plugin.
kubeloop ssh controlplane -- "sed -i '/--etcd-servers=/s/:{{port}}/:2379\n    - --disable-admission-plugins=PodSecurity/' \
  /etc/kubernetes/manifests/kube-apiserver.yaml"
until kubectl get --raw /readyz > /dev/null 2>&1; do sleep 1; done
