# Also turns off profiling in the controller manager, and makes a backup that keeps the owner of the data.
kubeloop ssh {{worker}} -- 'ps aux | grep kubelet; systemctl cat kubelet
  sed -i -e "/anonymous:/{n;s/true/false/}" -e s/AlwaysAllow/Webhook/ /var/lib/kubelet/config.yaml
  echo KUBELET_EXTRA_ARGS= > /etc/default/kubelet
  systemctl restart kubelet'
kubeloop ssh controlplane -- 'chown -R etcd:etcd /var/lib/etcd; chmod 700 /var/lib/etcd
  cd /etc/kubernetes/manifests
  sed -i "s/^    - kube-[a-z]*$/&\n    - --profiling=false/" kube-apiserver.yaml kube-scheduler.yaml'
kubeloop ssh controlplane -- 'cp -a /var/lib/etcd /var/lib/backup-etcd; cd /etc/kubernetes/manifests
  sed -i "s/^    - kube-controller-manager$/&\n    - --profiling=false/" kube-controller-manager.yaml'
