# Removes the stuck pod by force, which does nothing for the node.
kubectl -n {{ns}} delete pods --all --force
