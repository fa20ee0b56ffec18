# Deletes both Services, and lets kubectl make them from the Deployments.
kubectl -n {{ns}} delete service {{app}} orders
kubectl -n {{ns}} expose deployment {{app}}
kubectl -n {{ns}} expose deployment orders --port=80 --target-port={{port}}
