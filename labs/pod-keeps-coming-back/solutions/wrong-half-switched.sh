# Changes the path without a restart, and puts the new pod into the old directory. It is gone after the next start.
kubeloop ssh node-1 -- rm /etc/kubernetes/manifests/10-extras.yaml
kubectl run {{new}} --image=nginx:1.27 --dry-run=client -o yaml | kubeloop ssh node-2 -- '
  cp {{folder}}/time-sync.yaml /etc/kubernetes/manifests
  sed -i "s|{{folder}}|/etc/kubernetes/manifests|" /var/lib/kubelet/config.yaml
  cat > {{folder}}/new.yaml'
