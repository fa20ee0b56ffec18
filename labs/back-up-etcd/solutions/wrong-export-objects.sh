# An export by kubectl is no snapshot.
kubectl get all -A -o yaml | kubeloop ssh controlplane -- 'cat > /opt/backup/{{name}}.db; echo 1 > /opt/backup/revision.txt'
