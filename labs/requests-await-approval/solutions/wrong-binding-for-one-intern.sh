# Decides rightly, but lets one intern change the namespace.
kubectl certificate deny ada cleo
kubectl certificate approve ben dev
kubectl -n {{ns}} create rolebinding ben --clusterrole edit --user ben
