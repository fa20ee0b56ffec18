# Makes room for the extra pod by changing what was tested.
kubectl -n {{ns}} set resources deployment {{app}} --requests=cpu=300m
