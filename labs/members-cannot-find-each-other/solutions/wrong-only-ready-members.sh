# Makes a headless Service, which leaves out the members that are still starting.
kubectl -n {{ns}} expose service {{app}} --name={{peers}} --cluster-ip=None
