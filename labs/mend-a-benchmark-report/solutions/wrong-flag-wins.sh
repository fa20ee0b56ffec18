# Closes the port in the kubelet's file, where a flag overrides it.
kubeloop ssh {{worker}} -- '
  sed -i -e "/anonymous:/{n;s/true/false/}" -e s/AlwaysAllow/Webhook/ /var/lib/kubelet/config.yaml
  echo "readOnlyPort: 0" >> /var/lib/kubelet/config.yaml
  systemctl restart kubelet'
kubeloop ssh controlplane -- 'chown -R etcd:etcd /var/lib/etcd; chmod 700 /var/lib/etcd
  cd /etc/kubernetes/manifests
  sed -i "s/^    - kube-[a-z]*$/&\n    - --profiling=false/" kube-apiserver.yaml kube-scheduler.yaml'
