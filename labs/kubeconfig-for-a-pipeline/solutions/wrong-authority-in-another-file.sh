# Refers to the cluster's certificate by its path, but the pipeline gets only ci.conf.
kubectl -n {{ns}} create serviceaccount deployer
kubectl -n {{ns}} create role deployer --verb=get,patch --resource=deployments --resource-name=web
kubectl -n {{ns}} create rolebinding deployer --role=deployer --serviceaccount={{ns}}:deployer
kubectl -n {{ns}} get configmap kube-root-ca.crt -o jsonpath='{.data.ca\.crt}' > ca.crt
server=$(kubectl config view --minify -o jsonpath='{.clusters[0].cluster.server}')
token=$(kubectl -n {{ns}} create token deployer)
kubectl --kubeconfig ci.conf config set-cluster lab --server="$server" --certificate-authority=ca.crt
kubectl --kubeconfig ci.conf config set-credentials deployer --token="$token"
kubectl --kubeconfig ci.conf config set-context ci --cluster=lab --user=deployer
kubectl --kubeconfig ci.conf config use-context ci
