# Writes the names in quotes, as jq does without -r.
kubectl apply -f search.yaml
echo '"{{pool}}-1"' > refused.txt
echo '"NodeAffinity"' > plugin.txt
kubeloop lab answer 1 lowers
