# Also adds another user to a built-in RoleBinding.
kubectl -n {{ns}} create role reader --verb get,list,watch --resource pods,pods/log,deployments
kubectl -n {{ns}} create rolebinding readers --role reader --user {{user}}
kubectl -n {{ns}} logs deployment/web --as {{user}}
kubectl -n kube-system set subject rolebinding system::extension-apiserver-authentication-reader --user other
