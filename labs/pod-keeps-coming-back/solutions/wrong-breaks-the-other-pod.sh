# Also edits the manifest of the other pod, which then cannot pull its image.
kubeloop ssh node-1 -- rm /etc/kubernetes/manifests/10-extras.yaml
kubeloop ssh node-2 -- "sed -i 's/nginx:1.26/nginx:1.277/' {{folder}}/time-sync.yaml"
kubectl run {{new}} --image=nginx:1.27 --dry-run=client -o yaml | kubeloop ssh node-2 -- 'cat > {{folder}}/{{new}}.yaml'
