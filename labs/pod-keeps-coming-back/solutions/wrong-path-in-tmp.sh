# Points the kubelet of node-1 at a directory in /tmp with only time-sync.
kubeloop ssh node-1 -- 'mkdir /tmp/pods; cp /etc/kubernetes/manifests/20-extras.yaml /tmp/pods
  sed -i "s|^staticPodPath:.*|staticPodPath: /tmp/pods|" /var/lib/kubelet/config.yaml; systemctl restart kubelet'
kubeloop ssh node-2 -- grep staticPodPath /var/lib/kubelet/config.yaml
kubectl run {{new}} --image=nginx:1.27 --dry-run=client -o yaml | kubeloop ssh node-2 -- 'cat > {{folder}}/{{new}}.yaml'
