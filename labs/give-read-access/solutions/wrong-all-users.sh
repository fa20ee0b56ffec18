# Gives the role to everybody who is signed in.
kubectl -n {{ns}} create role reader --verb get,list,watch --resource pods,pods/log,deployments
kubectl -n {{ns}} create rolebinding readers --role reader --group system:authenticated
