# Makes the Service anew. `kubeloop lab lint` proves that each right-NAME.sh earns all points too.
kubectl -n store delete service {{app}}
kubectl -n store expose deployment {{app}} --port=80
