# Changes a field of the manifest that has a default.
sed 's/^spec:/spec:\n  terminationGracePeriodSeconds: 0/' search.yaml | kubectl create -f -
echo {{pool}}-1 > refused.txt
echo NodeAffinity > plugin.txt
kubeloop lab answer 1 lowers
