packages='sed -i s/v1.35/v1.36/ /etc/apt/sources.list.d/kubernetes.list && apt-get update &&
  apt-get install -y --allow-change-held-packages kubeadm kubelet kubectl'
kubeloop ssh controlplane -- "$packages && kubeadm upgrade plan | grep 'kubeadm upgrade apply v1.36.3' &&
  kubeadm upgrade apply -y v1.36.3 && systemctl restart kubelet"
kubeloop ssh node-1 -- "$packages && kubeadm upgrade node && systemctl restart kubelet"
echo '{apiVersion: resource.k8s.io/v1, kind: DeviceClass, metadata: {name: gpu},
  spec: {extendedResourceName: example.com/gpu}}' | kubectl apply -f -
