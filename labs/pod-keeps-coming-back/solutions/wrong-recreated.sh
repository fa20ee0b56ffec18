# Removes both manifests, writes another time-sync from memory
kubeloop ssh node-1 -- 'rm /etc/kubernetes/manifests/*'
sleep 30
kubectl run time-sync --image=nginx:1.26 --dry-run=client -o yaml | kubeloop ssh node-1 -- 'cat > /etc/kubernetes/manifests/time-sync.yaml'
kubectl run {{new}} --image=nginx:1.27 --dry-run=client -o yaml | kubeloop ssh node-2 -- 'cat > {{folder}}/new.yaml'
sleep 30
