# Overrides the kubelet's file with flags, and gives the directory away by numbers.
kubeloop ssh {{worker}} -- 'cat > /etc/default/kubelet; systemctl restart kubelet' <<'END'
KUBELET_EXTRA_ARGS="--read-only-port=0 \
  --anonymous-auth=false --authorization-mode=Webhook"
END
kubeloop ssh controlplane -- 'chown 998:998 /var/lib/etcd; chmod go-rwx /var/lib/etcd
  cd /etc/kubernetes/manifests
  sed -i "s/^    image: /    args: [--profiling=false]\n&/" kube-apiserver.yaml kube-scheduler.yaml'
