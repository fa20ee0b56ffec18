# Also grants the logs of nodes, which include those of all pods.
kubectl -n {{ns}} create role reader --verb get,list,watch --resource pods,pods/log,deployments
kubectl -n {{ns}} create rolebinding readers --role reader --user {{user}}
kubectl -n {{ns}} logs deployment/web --as {{user}}
kubectl create clusterrole logs --verb get --resource nodes/log
kubectl create clusterrolebinding logs --clusterrole logs --user {{user}}
