# Gives the old pod a namespace that does not exist, so it returns as soon as somebody creates that one.
kubeloop ssh node-1 <<'END'
sed -i 's/^metadata:/metadata:\n  namespace: removed/' /etc/kubernetes/manifests/10-extras.yaml
END
kubectl run {{new}} --image=nginx:1.27 --dry-run=client -o yaml | kubeloop ssh node-2 'cat > {{folder}}/new.yaml'
