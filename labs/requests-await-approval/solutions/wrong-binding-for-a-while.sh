# Deletes the dangerous binding, thinks better of it, and creates it again.
kubectl delete clusterrolebinding monitoring
kubectl create clusterrolebinding monitoring --clusterrole=cluster-admin --group=dashboards
kubectl certificate deny ada cleo
kubectl certificate approve ben dev
