# Pauses the Deployment with kubectl afterwards, so that no upgrade can roll out.
helm uninstall {{other}} -n tools
helm rollback {{app}} 2 -n {{ns}}
kubectl -n {{ns}} rollout status deployment {{app}} --timeout=2m
kubectl -n {{ns}} rollout pause deployment {{app}}
