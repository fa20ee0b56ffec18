# Also allows kubectl top, which then lists the pods of all namespaces.
kubectl -n {{ns}} create role reader --verb get,list,watch --resource pods,pods/log,deployments
kubectl -n {{ns}} create rolebinding readers --role reader --user {{user}}
kubectl -n {{ns}} logs deployment/web --as {{user}}
kubectl create clusterrole top --verb get,list --resource pods.metrics.k8s.io
kubectl create clusterrolebinding top --clusterrole top --user {{user}}
