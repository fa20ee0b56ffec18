# Collects the facts, then removes the exited container on the node.
kubectl -n {{ns}} logs importer --previous | grep FATAL > crash.txt
kubectl -n {{ns}} get events --field-selector reason=Failed -o jsonpath='{.items[0].involvedObject.name}' > deleted.txt
kubectl -n {{ns}} top pods --sort-by=cpu --no-headers | awk 'NR == 1 {print $1}' > busy.txt
kubeloop ssh node-1 -- 'crictl rm $(crictl ps -a -q --state exited)'
