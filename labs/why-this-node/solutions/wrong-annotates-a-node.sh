# Notes the finding in annotations of a node and of the pod large.
kubectl apply -f search.yaml
kubectl wait --for=condition=PodScheduled pod/search --timeout=2m
kubeloop explain search | awk '/Insufficient cpu/ {print $1}' | tr -d : > refused.txt
kubeloop explain search --node plain-1
echo NodeAffinity > plugin.txt
kubeloop lab answer 1 lowers
kubectl annotate node {{pool}}-1 note=full
kubectl annotate pod large note=too-big
