# Makes each kind of change to a ConfigMap and a Secret of its own. Then it tries other kinds and another namespace.
kubectl -n {{ns}} create configmap trial
kubectl -n {{ns}} create configmap trial --from-literal=a=b --dry-run=client -o yaml | kubectl -n {{ns}} replace -f -
kubectl -n {{ns}} delete configmap trial
kubectl delete --raw '/api/v1/namespaces/{{ns}}/configmaps?labelSelector=trial' > /dev/null
kubectl -n {{ns}} create secret generic trial --from-literal=a=b
kubectl -n {{ns}} get secrets > /dev/null
kubectl get --raw '/api/v1/namespaces/{{ns}}/secrets?watch=true&timeoutSeconds=1' > /dev/null
kubectl -n {{ns}} get secret trial -o yaml | kubectl replace -f -
kubectl -n {{ns}} label secret trial trial=yes
kubectl -n {{ns}} delete secret trial
kubectl delete --raw '/api/v1/namespaces/{{ns}}/secrets?labelSelector=trial' > /dev/null
kubectl -n {{ns}} create role trial --verb=get --resource=pods
kubectl -n {{ns}} delete role trial
kubectl -n {{ns}} create deployment trial --image=nginx:1.27
# Controllers, the scheduler and the kubelet now make changes too.
kubectl -n {{ns}} rollout status deployment trial --timeout=2m
kubectl -n {{ns}} delete deployment trial
kubectl -n default create configmap trial
kubectl -n default create secret generic trial --from-literal=a=b
kubectl -n default delete configmap/trial secret/trial
