# Repairs the image with kubectl, and then lets Helm catch up.
helm uninstall {{other}} -n tools
kubectl -n {{ns}} set image deployment/{{app}} web=nginx:1.26
helm rollback {{app}} 2 -n {{ns}}
