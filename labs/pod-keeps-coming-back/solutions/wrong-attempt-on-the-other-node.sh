# Leaves a manifest on the wrong node, with a misspelled namespace.
kubeloop ssh node-1 -- 'grep -r {{old}} /etc/kubernetes/manifests; mv /etc/kubernetes/manifests/10-extras.yaml /root'
kubeloop ssh node-2 -- grep staticPodPath /var/lib/kubelet/config.yaml
kubectl run {{new}} --image=nginx:1.27 --dry-run=client -o yaml | kubeloop ssh node-2 -- 'cat > {{folder}}/{{new}}.yaml'
kubectl run {{new}} -n defualt --image=nginx:1.27 --dry-run=client -o yaml |
  kubeloop ssh node-1 -- 'cat > /etc/kubernetes/manifests/{{new}}.yaml'
