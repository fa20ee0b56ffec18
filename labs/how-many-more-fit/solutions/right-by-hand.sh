# Counts node by node: the large one takes four replicas, each small one a single one, the tainted one none.
kubectl get nodes -o custom-columns=NAME:.metadata.name,MEMORY:.status.allocatable.memory,TAINTS:.spec.taints
kubectl patch deployment {{app}} -p '{"spec":{"replicas":6}}'
kubeloop lab answer 1 'No single node'
