# Also lets the user into the current pod, by its name.
kubectl -n {{ns}} create role reader --verb get,list,watch --resource pods,pods/log,deployments
kubectl -n {{ns}} create rolebinding readers --role reader --user {{user}}
kubectl -n {{ns}} logs deployment/web --as {{user}}
kubectl -n {{ns}} create role debug --verb get --resource pods/exec --resource-name "$(kubectl -n {{ns}} get pods -o 'jsonpath={.items[0].metadata.name}')"
kubectl -n {{ns}} create rolebinding debug --role debug --user {{user}}
