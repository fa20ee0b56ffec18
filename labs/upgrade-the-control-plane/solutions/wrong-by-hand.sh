# Changes each version by hand, without kubeadm.
kubectl -n kube-system set image daemonset/kube-proxy '*=registry.k8s.io/kube-proxy:v{{version}}'
kubectl -n kube-system get configmap kubeadm-config -o yaml | sed 's/v1.35.0/v{{version}}/' | kubectl replace -f -
kubeloop ssh controlplane -- 'apt install -y --allow-change-held-packages kube{adm,let,ctl}="{{version}}-*" &&
  sed -i s/:v1.35.0/:v{{version}}/ /etc/kubernetes/manifests/kube-*.yaml &&
  systemctl restart kubelet && apt-mark hold kubeadm kubelet kubectl'
