# Leaves a flag for the usual directory, which is empty. The kubelet loses both pods at its next start.
kubeloop ssh node-2 -- 'echo KUBELET_EXTRA_ARGS=--pod-manifest-path=/etc/kubernetes/manifests > /etc/default/kubelet'
kubeloop ssh node-1 -- mv /etc/kubernetes/manifests/10-extras.yaml /root
kubectl run {{new}} --image=nginx:1.27 --dry-run=client -o yaml | kubeloop ssh node-2 -- 'cat > {{folder}}/{{new}}.yaml'
