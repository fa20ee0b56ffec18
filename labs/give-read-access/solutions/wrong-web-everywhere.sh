# Also grants Deployments called web in all namespaces.
kubectl -n {{ns}} create role reader --verb get,list,watch --resource pods,pods/log,deployments
kubectl -n {{ns}} create rolebinding readers --role reader --user {{user}}
kubectl -n {{ns}} logs deployment/web --as {{user}}
kubectl create clusterrole web --verb get --resource deployments --resource-name web
kubectl create clusterrolebinding web --clusterrole web --user {{user}}
