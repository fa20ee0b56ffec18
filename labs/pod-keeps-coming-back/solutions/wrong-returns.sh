# Switches node-1 to another directory, but then restores its configuration without a restart.
kubeloop ssh node-1 -- 'grep -r {{old}} /etc/kubernetes/manifests; mkdir /etc/pods; cp /etc/kubernetes/manifests/20* /etc/pods; cd /var/lib/kubelet; cp config.yaml /root; sed -i s,/etc/kubernetes/manifests,/etc/pods, config.yaml; systemctl restart kubelet; sleep 5; cp /root/config.yaml .'
kubeloop ssh node-2 -- grep staticPodPath /var/lib/kubelet/config.yaml
kubectl run {{new}} --image=nginx:1.27 --dry-run=client -o yaml | kubeloop ssh node-2 -- 'cat > {{folder}}/{{new}}.yaml'
