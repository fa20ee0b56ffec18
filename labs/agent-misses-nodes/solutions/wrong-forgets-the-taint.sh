# Removes the node selector, after which the DaemonSet again says that all its pods are ready.
kubectl -n {{ns}} patch daemonset {{app}} -p '{"spec":{"template":{"spec":{"nodeSelector":null}}}}'
