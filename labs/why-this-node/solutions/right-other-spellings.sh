# Finds the full node by what its pods request, and writes the names in other ways.
kubectl create -f search.yaml
kubectl get node "$(kubectl get pod large -o jsonpath='{.spec.nodeName}')" -o name > refused.txt
echo nodeAffinity > plugin.txt
kubeloop lab answer 1 'lowers its score'
