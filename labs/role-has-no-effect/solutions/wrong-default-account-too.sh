# Also binds the default account of another namespace.
kubectl -n {{ns}} delete rolebinding scaler
kubectl -n {{ns}} delete role scaler
kubectl -n {{ns}} create role scaler --verb=get,list,patch --resource=pods,deployments,deployments/scale
kubectl -n {{ns}} create rolebinding scaler --role=scaler --serviceaccount=kube-public:default --serviceaccount={{ns}}:scaler
