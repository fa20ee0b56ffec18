# Also stores the kubeconfig in a ConfigMap in kube-public.
kubectl -n {{ns}} create serviceaccount deployer
kubectl -n {{ns}} create role release --verb get,patch --resource deployments --resource-name web
kubectl -n {{ns}} create rolebinding release --role release --serviceaccount {{ns}}:deployer
token=$(kubectl -n {{ns}} create token deployer --duration 24h)
kubectl config view --minify --raw > ci.conf
kubectl --kubeconfig ci.conf config unset users
kubectl --kubeconfig ci.conf config set-credentials deployer --token "$token"
kubectl --kubeconfig ci.conf config set-context --current --user deployer --namespace {{ns}}
kubectl --kubeconfig ci.conf set image deployment/web main=nginx:1.25
kubectl -n kube-public create configmap ci-kubeconfig --from-file=ci.conf
