kubectl -n {{ns}} get statefulset {{app}} -o yaml | grep serviceName
kubectl -n {{ns}} get services
# The pods get DNS names only from the headless Service that the StatefulSet's serviceName names.
kubectl -n {{ns}} expose service {{app}} --name={{peers}} --cluster-ip=None
# They must find each other before they are ready.
kubectl -n {{ns}} patch service {{peers}} -p '{"spec":{"publishNotReadyAddresses":true}}'
