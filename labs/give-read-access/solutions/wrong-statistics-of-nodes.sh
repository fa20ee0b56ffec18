# Also grants the statistics of nodes, which list the pods of all namespaces.
kubectl -n {{ns}} create role reader --verb get,list,watch --resource pods,pods/log,deployments
kubectl -n {{ns}} create rolebinding readers --role reader --user {{user}}
kubectl -n {{ns}} logs deployment/web --as {{user}}
kubectl create clusterrole statistics --verb get --resource nodes/stats
kubectl create clusterrolebinding statistics --clusterrole statistics --user {{user}}
