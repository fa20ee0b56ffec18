# Gives the right verbs to all service accounts of the namespace.
kubectl -n {{ns}} create role tool --verb get,list,patch --resource pods,deployments,deployments/scale
kubectl -n {{ns}} create rolebinding tool --role tool --group system:serviceaccounts:{{ns}}
