kubectl apply -f search.yaml
kubectl wait --for=condition=PodScheduled pod/search --timeout=2m
# The explanation lists the nodes that were refused, and the scores of the others.
kubeloop explain search
kubeloop explain search | awk '/Insufficient cpu/ {print $1}' | tr -d : > refused.txt
echo NodeAffinity > plugin.txt
kubeloop lab answer 1 lowers
