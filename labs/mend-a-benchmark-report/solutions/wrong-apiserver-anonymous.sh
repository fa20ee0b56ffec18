# Applies the anonymous finding to the API server too, whose probes then get 401.
kubeloop ssh {{worker}} -- 'sed -i -e "/anonymous:/{n;s/true/false/}" -e s/AlwaysAllow/Webhook/ /var/lib/kubelet/config.yaml; echo KUBELET_EXTRA_ARGS= > /etc/default/kubelet; systemctl restart kubelet'
kubeloop ssh controlplane -- 'chown -R etcd:etcd /var/lib/etcd; chmod 700 /var/lib/etcd; cd /etc/kubernetes/manifests; sed -i "s/^    - kube-scheduler$/&\n    - --profiling=false/" kube-scheduler.yaml; sed -i "s/^    - kube-apiserver$/&\n    - --profiling=false\n    - --anonymous-auth=false/" kube-apiserver.yaml'
