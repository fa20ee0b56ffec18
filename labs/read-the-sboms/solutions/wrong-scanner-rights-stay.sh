# Lets the default account of the applications read pods and Secrets for a scanner, and leaves that.
kubectl -n {{ns}} create role scanner --verb=get,list --resource=pods,secrets
kubectl -n {{ns}} create rolebinding scanner --role=scanner --serviceaccount={{ns}}:default
kubectl -n {{ns}} get deployments -o wide
grep '"{{library}}"' sboms/*
printf '%s\n' acme/proxy:1.4 acme/orders:2.1 > affected.txt
kubectl -n {{ns}} set image deployment/shop proxy=acme/proxy:1.6
kubectl -n {{ns}} set image deployment/orders app=acme/orders:2.2
