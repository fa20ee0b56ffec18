kubectl -n {{ns}} expose service {{app}} --name={{peers}} --cluster-ip=None
kubectl -n {{ns}} patch service {{peers}} -p '{"spec":{"publishNotReadyAddresses":true}}'
