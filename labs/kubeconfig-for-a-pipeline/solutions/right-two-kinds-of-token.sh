# Keeps a requested token beside the one from a Secret. Both are the ServiceAccount's own.
kubectl -n {{ns}} create serviceaccount deployer
kubectl -n {{ns}} create -f - <<END
apiVersion: v1
kind: Secret
metadata: {name: deployer, annotations: {kubernetes.io/service-account.name: deployer}}
type: kubernetes.io/service-account-token
END
kubectl create clusterrole release-web --verb get,patch,update --resource deployments.apps --resource-name web
kubectl -n {{ns}} create rolebinding release --clusterrole release-web --user system:serviceaccount:{{ns}}:deployer
kubectl -n {{ns}} wait secret/deployer --for=jsonpath='{.data.token}' --timeout=2m
kubectl -n {{ns}} get secret deployer -o jsonpath='{.data.ca\.crt}' | base64 -d > ca.crt
token=$(kubectl -n {{ns}} get secret deployer -o jsonpath='{.data.token}' | base64 -d)
server=$(kubectl config view --minify -o jsonpath='{.clusters[0].cluster.server}')
kubectl --kubeconfig ci.conf config set-cluster lab --server "$server" --certificate-authority ca.crt --embed-certs
kubectl --kubeconfig ci.conf config set-credentials ci --token "$token"
kubectl --kubeconfig ci.conf config set-context ci --cluster lab --user ci
kubectl --kubeconfig ci.conf config use-context ci
kubectl --kubeconfig ci.conf config set-credentials first-try --token "$(kubectl -n {{ns}} create token deployer)"
