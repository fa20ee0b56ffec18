# Names the object without its kind, and writes it back without the finalizer.
kubectl -n {{ns}} get configmaps -o jsonpath='{.items[?(@.metadata.finalizers)].metadata.name}' > blocker.txt
kubectl -n {{ns}} get configmap "$(cat blocker.txt)" -o yaml | grep -v 'finalizers:\|example.com/backup' | kubectl replace -f -
