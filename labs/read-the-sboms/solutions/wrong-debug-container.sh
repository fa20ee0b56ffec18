# Inspects a vulnerable release in a debug container, which keeps running.
kubectl -n {{ns}} get deployments -o wide
grep '"{{library}}"' sboms/*
printf '%s\n' acme/proxy:1.4 acme/orders:2.1 > affected.txt
kubectl -n {{ns}} set image deployment/shop proxy=acme/proxy:1.6
kubectl -n {{ns}} set image deployment/orders app=acme/orders:2.2
kubectl -n {{ns}} debug "$(kubectl -n {{ns}} get pods -l app=mailer -o name)" --image=acme/proxy:1.5
