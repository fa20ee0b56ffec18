# Uses a pod that ends after an hour.
kubeloop ssh node-1 -- 'grep -r {{old}} /etc/kubernetes/manifests; mv /etc/kubernetes/manifests/10-extras.yaml /root'
kubeloop ssh node-2 -- grep staticPodPath /var/lib/kubelet/config.yaml
kubectl run {{new}} --image=nginx:1.27 --restart=Never --dry-run=client -o yaml --command -- sleep 3600 | kubeloop ssh node-2 -- 'cat > {{folder}}/{{new}}.yaml'
