# Leaves the name out of the role, so that the pipeline may change the ledger too.
kubectl -n {{ns}} create serviceaccount deployer
kubectl -n {{ns}} create role release --verb get,patch --resource deployments
kubectl -n {{ns}} create rolebinding release --role release --serviceaccount {{ns}}:deployer
token=$(kubectl -n {{ns}} create token deployer)
kubectl config view --minify --raw > ci.conf
kubectl --kubeconfig ci.conf config unset users
kubectl --kubeconfig ci.conf config set-credentials deployer --token "$token"
kubectl --kubeconfig ci.conf config set-context --current --user deployer
