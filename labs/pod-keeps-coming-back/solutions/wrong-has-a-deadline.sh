# Gives the new pod a deadline, after which it ends.
kubeloop ssh node-1 -- 'grep -r {{old}} /etc/kubernetes/manifests; mv /etc/kubernetes/manifests/10-extras.yaml /root'
kubeloop ssh node-2 -- grep staticPodPath /var/lib/kubelet/config.yaml
kubectl run {{new}} --image=nginx:1.27 --dry-run=client -o yaml |
  sed '/^spec:/s/$/\n  activeDeadlineSeconds: 3600/' |
  kubeloop ssh node-2 -- 'cat > {{folder}}/{{new}}.yaml'
