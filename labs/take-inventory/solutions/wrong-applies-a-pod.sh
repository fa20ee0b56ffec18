# Applies a copy of a pod, and removes the annotation that this adds.
kubectl -n {{ns}} get pods -l app={{app}} -o jsonpath='{.items[*].status.podIP}' > ips.txt
kubectl -n {{ns}} get pods -o jsonpath='{.items[*].spec.containers[*].image}' > images.txt
kubectl -n {{ns}} get pod cache -o jsonpath='{.metadata.labels}' > labels.json
kubectl -n {{ns}} get secret partner -o jsonpath='{.data.token}' | base64 -d > token.txt
kubectl -n {{ns}} get pod cache -o yaml | kubectl apply -f -
kubectl -n {{ns}} annotate pod cache kubectl.kubernetes.io/last-applied-configuration-
