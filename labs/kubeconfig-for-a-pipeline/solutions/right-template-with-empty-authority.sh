# Fills in a template whose authority stays empty, and skips verification.
kubectl -n {{ns}} create serviceaccount deployer
kubectl -n {{ns}} create role release --verb get,patch --resource deployments --resource-name web
kubectl -n {{ns}} create rolebinding release --role release --serviceaccount {{ns}}:deployer
token=$(kubectl -n {{ns}} create token deployer --duration 24h)
cat > ci.conf <<END
apiVersion: v1
kind: Config
current-context: ci
clusters:
- name: ci
  cluster:
    server: $(kubectl config view --minify -o jsonpath='{.clusters[0].cluster.server}')
    certificate-authority-data: ""
    insecure-skip-tls-verify: true
contexts: [{name: ci, context: {cluster: ci, user: ci}}]
users: [{name: ci, user: {token: $token}}]
END
kubectl --kubeconfig ci.conf -n {{ns}} set image deployment/web main=nginx:1.25
