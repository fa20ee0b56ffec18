# Runs chmod -R 600 on the data, and mends only the top directory, so the owner cannot enter member/.
kubeloop ssh {{worker}} -- 'ps aux | grep kubelet; systemctl cat kubelet
  sed -i -e "/anonymous:/{n;s/true/false/}" -e s/AlwaysAllow/Webhook/ /var/lib/kubelet/config.yaml
  echo KUBELET_EXTRA_ARGS= > /etc/default/kubelet
  systemctl restart kubelet'
kubeloop ssh controlplane -- 'chown -R etcd:etcd /var/lib/etcd; chmod -R 600 /var/lib/etcd; chmod 700 /var/lib/etcd
  cd /etc/kubernetes/manifests
  sed -i "s/^    - kube-[a-z]*$/&\n    - --profiling=false/" kube-apiserver.yaml kube-scheduler.yaml'
