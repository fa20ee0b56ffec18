# Adds the reason after each name.
kubectl apply -f search.yaml
echo '{{pool}}-1: Insufficient cpu' > refused.txt
echo 'NodeAffinity (200 points)' > plugin.txt
kubeloop lab answer 1 lowers
