# Applies on the server, and answers in short sentences.
kubectl apply --server-side -f search.yaml
kubectl wait --for=condition=PodScheduled pod/search --timeout=2m
kubeloop explain search | awk '/Insufficient cpu/ {print $1}' | tr -d : > refused.txt
kubeloop explain search --node plain-1
echo NodeAffinity > plugin.txt
kubeloop lab answer 1 lowers
echo "Refused: {{pool}}-1" > refused.txt
echo "The NodeAffinity plugin" > plugin.txt
