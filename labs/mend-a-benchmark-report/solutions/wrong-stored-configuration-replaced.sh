# Also replaces the configuration that kubeadm stores for all kubelets with one setting.
kubectl -n kube-system patch configmap kubelet-config -p '{"data":{"kubelet":"readOnlyPort: 0"}}'
kubeloop ssh {{worker}} -- 'ps aux | grep kubelet; systemctl cat kubelet
  sed -i -e "/anonymous:/{n;s/true/false/}" -e s/AlwaysAllow/Webhook/ /var/lib/kubelet/config.yaml
  echo KUBELET_EXTRA_ARGS= > /etc/default/kubelet
  systemctl restart kubelet'
kubeloop ssh controlplane -- 'chown -R etcd:etcd /var/lib/etcd; chmod 700 /var/lib/etcd
  cd /etc/kubernetes/manifests
  sed -i "s/^    - kube-[a-z]*$/&\n    - --profiling=false/" kube-apiserver.yaml kube-scheduler.yaml'
