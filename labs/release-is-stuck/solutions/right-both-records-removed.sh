# Removes the records of both broken revisions, so the rollback becomes revision 3.
kubectl -n {{ns}} delete secret sh.helm.release.v1.{{app}}.v3 sh.helm.release.v1.{{app}}.v4
helm rollback {{app}} 2 -n {{ns}}
helm uninstall {{other}} -n tools
