# Also changes the configuration of a kubelet.
kubectl apply -f search.yaml
kubectl wait --for=condition=PodScheduled pod/search --timeout=2m
kubeloop explain search | awk '/Insufficient cpu/ {print $1}' | tr -d : > refused.txt
kubeloop explain search --node plain-1
echo NodeAffinity > plugin.txt
kubeloop lab answer 1 lowers
kubeloop ssh plain-1 -- 'echo maxPods: 50 >> /var/lib/kubelet/config.yaml'
