# Removes the record of the interrupted upgrade first, and keeps the history of the other release.
kubectl -n {{ns}} delete secret sh.helm.release.v1.{{app}}.v4
helm rollback {{app}} 2 -n {{ns}}
helm uninstall {{other}} -n tools --keep-history
