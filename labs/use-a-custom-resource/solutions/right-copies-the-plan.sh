# Copies the plan that exists, and patches the copy.
kubectl -n {{ns}} get bp wiki -o yaml | sed 's/wiki/{{database}}/' | kubectl create -f -
target=$(kubectl get backuptargets -o jsonpath='{.items[?(@.spec.encrypted==true)].metadata.name}')
kubectl -n {{ns}} patch bp {{database}} --type=merge -p "spec: {interval: Daily, target: $target, retention: {copies: {{copies}}}}"
