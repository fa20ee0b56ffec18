# Believes that every taint keeps pods away.
kubectl apply -f search.yaml
echo spare-1 > refused.txt
echo NodeAffinity > plugin.txt
kubeloop lab answer 1 forbids
