# Only changes the name in the manifest, so the kubelet goes on running the pod.
kubeloop ssh node-1 -- "sed -i 's/name: {{old}}/name: disabled/' /etc/kubernetes/manifests/10-extras.yaml"
kubectl run {{new}} --image=nginx:1.27 --dry-run=client -o yaml | kubeloop ssh node-2 -- 'cat > {{folder}}/{{new}}.yaml'
