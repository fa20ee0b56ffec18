# Changes the pod's image afterwards, and changes it back.
kubectl apply -f search.yaml
kubectl wait --for=condition=PodScheduled pod/search --timeout=2m
kubeloop explain search | awk '/Insufficient cpu/ {print $1}' | tr -d : > refused.txt
kubeloop explain search --node plain-1
echo NodeAffinity > plugin.txt
kubeloop lab answer 1 lowers
kubectl set image pod/search main=nginx:1.26
sleep 10
kubectl set image pod/search main=nginx:1.27
