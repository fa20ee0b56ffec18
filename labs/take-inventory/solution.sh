# Find each path in the output of -o yaml, and print it with -o jsonpath.
kubectl -n {{ns}} get pods -l app={{app}} -o jsonpath='{.items[*].status.podIP}' > ips.txt
kubectl -n {{ns}} get pods -o jsonpath='{.items[*].spec.containers[*].image}' > images.txt
kubectl -n {{ns}} get pod cache -o jsonpath='{.metadata.labels}' > labels.json
# The values of a Secret are in base64.
kubectl -n {{ns}} get secret partner -o jsonpath='{.data.token}' | base64 -d > token.txt
head ips.txt images.txt labels.json token.txt
