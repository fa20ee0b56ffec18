# Removes the importer's state file to reproduce the crash
kubectl -n {{ns}} logs importer --previous | grep FATAL > crash.txt
echo {{gone}} > deleted.txt
kubectl -n {{ns}} top pod --sort-by=cpu --no-headers | head -1 | awk '{print $1}' > busy.txt
kubectl -n {{ns}} exec importer -- rm /state/skip
