# Without grep, remediations below the results say what to change.
kubeloop ssh controlplane -- 'kube-bench run --targets master | grep FAIL'
# The task wants those of the sections 1.1 and 1.3, without the owner of etcd's directory.
kubeloop ssh controlplane -- 'cd /etc/kubernetes/manifests; chmod 600 {{manifest}}.yaml
  sed -i "s/^    - kube-controller-manager$/&\n    - --profiling=false/" kube-controller-manager.yaml'
kubeloop ssh node-1 -- 'kube-bench run --targets node | grep FAIL'
kubeloop ssh node-1 -- chmod 600 /var/lib/kubelet/config.yaml /usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf
# The configuration file forbids anonymous requests, but a flag overrides it.
kubeloop ssh node-1 -- 'echo KUBELET_EXTRA_ARGS= > /etc/default/kubelet; systemctl restart kubelet'
