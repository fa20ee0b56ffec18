# Uninstalls the release, but orphans its ReplicaSet and pods.
helm uninstall {{other}} -n tools --cascade orphan
helm rollback {{app}} 2 -n {{ns}}
