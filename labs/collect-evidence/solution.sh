# The container has restarted. --previous shows the log of the one that crashed.
kubectl -n {{ns}} logs importer --previous | grep FATAL > crash.txt
# Events outlive the pod that they are about.
kubectl -n {{ns}} get events --field-selector reason=Failed -o jsonpath='{.items[0].involvedObject.name}' > deleted.txt
kubectl -n {{ns}} top pods --sort-by=cpu --no-headers | awk 'NR == 1 {print $1}' > busy.txt
head crash.txt deleted.txt busy.txt
