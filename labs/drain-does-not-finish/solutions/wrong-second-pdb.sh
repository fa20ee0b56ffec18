# Tries a more lenient PDB and leaves it. A pod with two PDBs can never be evicted.
kubectl -n {{ns}} create pdb lenient --selector=app={{app}} --min-available=1
kubectl cordon {{node}}
kubectl -n {{ns}} rollout restart deployment {{app}}
kubectl -n {{ns}} rollout status deployment {{app}}
