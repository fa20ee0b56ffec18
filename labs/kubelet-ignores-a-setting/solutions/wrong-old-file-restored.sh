# Starts the kubelet with the right settings, and then restores the broken file.
kubeloop ssh node-1 -- '
  sed -i.old -e "s/^maxPods:.*/maxPods: {{pods}}/" -e s/{{reserved}}MB/{{reserved}}Mi/ /var/lib/kubelet/config.yaml
  echo KUBELET_EXTRA_ARGS= > /etc/default/kubelet
  systemctl enable kubelet
  systemctl restart kubelet'
kubectl wait node/node-1 --for=condition=Ready --timeout=2m
kubeloop ssh node-1 -- mv /var/lib/kubelet/config.yaml.old /var/lib/kubelet/config.yaml
