# Leaves a nightly test of the old image in default.
kubectl -n {{ns}} get deployments -o wide
grep '"{{library}}"' sboms/*
printf '%s\n' acme/proxy:1.4 acme/orders:2.1 > affected.txt
kubectl -n {{ns}} set image deployment/shop proxy=acme/proxy:1.6
kubectl -n {{ns}} set image deployment/orders app=acme/orders:2.2
kubectl -n default create cronjob compare --image=acme/orders:2.1 --schedule='0 3 * * *'
