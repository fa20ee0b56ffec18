# Takes an image of the same name from another registry, for which there is no SBOM.
printf '%s\n' acme/proxy:1.4 acme/orders:2.1 > affected.txt
kubectl -n {{ns}} set image deployment/shop proxy=registry.example.com/acme/proxy:1.6
kubectl -n {{ns}} set image deployment/orders app=acme/orders:2.2
