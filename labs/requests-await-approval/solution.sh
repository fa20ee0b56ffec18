# The subject of a request decides its permissions: the common name is the user, the organization a group.
kubectl describe csr | grep -E '^Name:|^     '
kubectl auth can-i --list --as ada --as-group dashboards | head -n 3
kubectl auth can-i --list --as system:kube-controller-manager | grep -E '^(secrets|[*])'
# ada's group may do everything, and cleo's user name is that of the controller manager.
kubectl certificate deny ada cleo
kubectl certificate approve ben dev
