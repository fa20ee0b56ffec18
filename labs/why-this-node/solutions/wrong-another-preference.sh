# Changes the preference of the pod, which then goes to another node.
sed s/ssd/hdd/ search.yaml | kubectl apply -f -
echo {{pool}}-1 > refused.txt
echo NodeAffinity > plugin.txt
kubeloop lab answer 1 lowers
