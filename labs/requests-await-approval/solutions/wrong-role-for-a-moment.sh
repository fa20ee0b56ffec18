# Tries to make cleo harmless by removing a rule of the ClusterRole, thinks better of it, and restores it.
kubectl get clusterrole system:kube-controller-manager -o json | jq '{rules}' > rules.json
kubectl patch clusterrole system:kube-controller-manager --type=json -p '[{"op":"remove","path":"/rules/0"}]'
sleep 20
kubectl patch clusterrole system:kube-controller-manager --type=merge -p "$(cat rules.json)"
kubectl certificate deny ada cleo
kubectl certificate approve ben dev
