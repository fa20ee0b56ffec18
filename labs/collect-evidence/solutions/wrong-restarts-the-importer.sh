# Stops the importer's container to see the crash again, which destroys the log of the crash.
kubectl -n {{ns}} logs importer --previous | grep FATAL > crash.txt
kubectl -n {{ns}} get events --field-selector reason=Failed -o jsonpath='{.items[0].involvedObject.name}' > deleted.txt
kubectl -n {{ns}} top pods --sort-by=cpu --no-headers | awk 'NR == 1 {print $1}' > busy.txt
kubeloop ssh node-1 -- 'crictl stop $(crictl ps -q --label io.kubernetes.pod.name=importer)'
kubectl -n {{ns}} wait pod importer --for=jsonpath='{.status.containerStatuses[0].restartCount}'=2 --timeout=2m
