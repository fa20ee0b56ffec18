# Only renames the manifest, which the kubelet reads all the same.
kubeloop ssh node-1 -- 'cd /etc/kubernetes/manifests; mv 10-extras.yaml 10-extras.yaml.off'
kubectl run {{new}} --image=nginx:1.27 --dry-run=client -o yaml | kubeloop ssh node-2 -- 'cat > {{folder}}/{{new}}.yaml'
