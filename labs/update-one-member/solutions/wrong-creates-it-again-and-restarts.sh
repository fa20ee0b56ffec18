# Creates the StatefulSet again around its pods, and restarts it. Both its revisions have the new version.
kubectl -n {{ns}} get statefulset {{app}} -o json |
  sed 's/nginx:1.26/nginx:1.27/; s/"partition": 0/"partition": 2/' > new.json
kubectl -n {{ns}} delete statefulset {{app}} --cascade=orphan
kubectl create -f new.json
kubectl -n {{ns}} rollout status statefulset {{app}} --timeout=2m
kubectl -n {{ns}} rollout restart statefulset {{app}}
