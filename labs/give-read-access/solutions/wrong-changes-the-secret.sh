# Tests write access to the Secret, but forgets --as.
kubectl -n {{ns}} create role reader --verb get,list,watch --resource pods,pods/log,deployments
kubectl -n {{ns}} create rolebinding readers --role reader --user {{user}}
kubectl -n {{ns}} logs deployment/web --as {{user}}
kubectl -n {{ns}} patch secret db -p 'stringData: {test: test}'
