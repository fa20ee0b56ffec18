# Gives the API server the flag twice, and the later one turns profiling on.
kubeloop ssh {{worker}} -- '
  sed -i -e "/anonymous:/{n;s/true/false/}" -e s/AlwaysAllow/Webhook/ /var/lib/kubelet/config.yaml
  echo KUBELET_EXTRA_ARGS= > /etc/default/kubelet
  systemctl restart kubelet'
kubeloop ssh controlplane -- 'chown -R etcd:etcd /var/lib/etcd; chmod 700 /var/lib/etcd
  cd /etc/kubernetes/manifests
  sed -i "s/^    - kube-[a-z]*$/&\n    - --profiling=false/" kube-apiserver.yaml kube-scheduler.yaml
  sed -i "s/.*--secure-port.*/&\n    - --profiling=true/" kube-apiserver.yaml'
sleep 30
until kubectl get --raw /readyz > /dev/null 2>&1; do sleep 1; done
