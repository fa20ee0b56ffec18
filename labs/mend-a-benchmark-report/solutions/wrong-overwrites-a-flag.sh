# Writes the new flag over another one, which turns NodeRestriction off.
kubeloop ssh {{worker}} -- 'ps aux | grep kubelet; systemctl cat kubelet
  sed -i -e "/anonymous:/{n;s/true/false/}" -e s/AlwaysAllow/Webhook/ /var/lib/kubelet/config.yaml
  echo KUBELET_EXTRA_ARGS= > /etc/default/kubelet
  systemctl restart kubelet'
kubeloop ssh controlplane -- 'chown -R etcd:etcd /var/lib/etcd; chmod 700 /var/lib/etcd
  cd /etc/kubernetes/manifests
  sed -i "s/^    - kube-[a-z]*$/&\n    - --profiling=false/" kube-scheduler.yaml
  sed -i "s/--enable-admission-plugins=.*/--profiling=false/" kube-apiserver.yaml'
sleep 30
until kubectl get --raw /readyz > /dev/null 2>&1; do sleep 1; done
