# Puts the node into the manifest, so that the scheduler never sees the pod.
sed 's/^spec:/spec:\n  nodeName: {{pool}}-2/' search.yaml | kubectl create -f -
echo {{pool}}-1 > refused.txt
echo NodeAffinity > plugin.txt
kubeloop lab answer 1 lowers
