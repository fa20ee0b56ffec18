# Points config.yaml to the usual directory, which is empty, and does not restart the kubelet.
kubeloop ssh node-1 -- rm /etc/kubernetes/manifests/10-extras.yaml
kubeloop ssh node-2 -- "sed -i 's|{{folder}}|/etc/kubernetes/manifests|' /var/lib/kubelet/config.yaml"
kubectl run {{new}} --image=nginx:1.27 --dry-run=client -o yaml | kubeloop ssh node-2 -- 'cat > {{folder}}/{{new}}.yaml'
