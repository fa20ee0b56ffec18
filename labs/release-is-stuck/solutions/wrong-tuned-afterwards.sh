# Changes the Deployment with kubectl after the rollback.
helm uninstall {{other}} -n tools
helm rollback {{app}} 2 -n {{ns}}
kubectl -n {{ns}} patch deployment {{app}} -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":2}}}}'
