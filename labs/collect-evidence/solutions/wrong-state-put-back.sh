# Removes the marker to reproduce the crash, and puts it back.
kubectl -n {{ns}} logs importer --previous | grep FATAL > crash.txt
kubectl -n {{ns}} get events --field-selector reason=Failed -o jsonpath='{.items[0].involvedObject.name}' > deleted.txt
kubectl -n {{ns}} top pods --sort-by=cpu --no-headers | awk 'NR == 1 {print $1}' > busy.txt
kubectl -n {{ns}} exec importer -- rm /state/skip
kubectl -n {{ns}} exec importer -- touch /state/skip
