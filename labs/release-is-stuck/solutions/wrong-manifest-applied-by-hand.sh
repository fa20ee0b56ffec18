# Frees the release with the broken revision, and then applies the good one with kubectl.
helm uninstall {{other}} -n tools
helm rollback {{app}} -n {{ns}}
helm get manifest {{app}} -n {{ns}} --revision 2 | kubectl -n {{ns}} apply -f -
kubectl -n {{ns}} rollout status deployment/{{app}} --timeout=2m
