# Names two plugins.
kubectl apply -f search.yaml
kubectl wait --for=condition=PodScheduled pod/search --timeout=2m
kubeloop explain search | awk '/Insufficient cpu/ {print $1}' | tr -d : > refused.txt
kubeloop explain search --node plain-1
echo NodeAffinity NodeName > plugin.txt
kubeloop lab answer 1 lowers
