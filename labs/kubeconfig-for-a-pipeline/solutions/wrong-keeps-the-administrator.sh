# Adds the account to a copy of the administrator's kubeconfig, whose key stays in the file.
kubectl -n {{ns}} create serviceaccount deployer
kubectl -n {{ns}} create role release --verb get,patch --resource deployments --resource-name web
kubectl -n {{ns}} create rolebinding release --role release --serviceaccount {{ns}}:deployer
token=$(kubectl -n {{ns}} create token deployer)
kubectl config view --minify --raw > ci.conf
kubectl --kubeconfig ci.conf config set-credentials deployer --token "$token"
kubectl --kubeconfig ci.conf config set-context --current --user deployer
