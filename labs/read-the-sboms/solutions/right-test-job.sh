# Leaves a test pod that a Job has started.
kubectl -n {{ns}} create job test --image=busybox:1.36 -- sleep 3600
kubectl -n {{ns}} get deployments -o wide
grep '"{{library}}"' sboms/*
printf '%s\n' acme/proxy:1.4 acme/orders:2.1 > affected.txt
kubectl -n {{ns}} set image deployment/shop proxy=acme/proxy:1.6
kubectl -n {{ns}} set image deployment/orders app=acme/orders:2.2
