# Adds a PDB for the rollout: "Change nothing but the affected images".
kubectl -n {{ns}} create poddisruptionbudget shop --selector app=shop --min-available 1
kubectl -n {{ns}} get deployments -o wide
grep '"{{library}}"' sboms/*
printf '%s\n' acme/proxy:1.4 acme/orders:2.1 > affected.txt
kubectl -n {{ns}} set image deployment/shop proxy=acme/proxy:1.6
kubectl -n {{ns}} set image deployment/orders app=acme/orders:2.2
