# Adds a toleration to the manifest. The pod still goes to the same node.
sed 's/^spec:/spec:\n  tolerations: [{operator: Exists, effect: NoSchedule}]/' search.yaml | kubectl apply -f -
echo {{pool}}-1 > refused.txt
echo NodeAffinity > plugin.txt
kubeloop lab answer 1 lowers
