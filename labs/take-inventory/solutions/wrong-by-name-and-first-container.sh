# Finds the pods by their names, and looks only at the first container of each.
kubectl -n {{ns}} get pods -o wide | awk '/^{{app}}/ {print $6}' > ips.txt
kubectl -n {{ns}} get pods -o jsonpath='{.items[*].spec.containers[0].image}' > images.txt
kubectl -n {{ns}} get pod cache -o jsonpath='{.metadata.labels}' > labels.json
kubectl -n {{ns}} get secret partner -o jsonpath='{.data.token}' | base64 -d > token.txt
