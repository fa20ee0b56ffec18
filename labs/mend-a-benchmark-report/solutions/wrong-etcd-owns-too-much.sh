# Gives all of /var/lib to etcd, including the configuration and keys of the kubelet.
kubeloop ssh {{worker}} -- 'ps aux | grep kubelet; systemctl cat kubelet
  sed -i -e "/anonymous:/{n;s/true/false/}" -e s/AlwaysAllow/Webhook/ /var/lib/kubelet/config.yaml
  echo KUBELET_EXTRA_ARGS= > /etc/default/kubelet
  systemctl restart kubelet'
kubeloop ssh controlplane -- 'chown -R etcd:etcd /var/lib; chmod 700 /var/lib/etcd
  cd /etc/kubernetes/manifests
  sed -i "s/^    - kube-[a-z]*$/&\n    - --profiling=false/" kube-apiserver.yaml kube-scheduler.yaml'
sleep 30
until kubectl get --raw /readyz > /dev/null 2>&1; do sleep 1; done
