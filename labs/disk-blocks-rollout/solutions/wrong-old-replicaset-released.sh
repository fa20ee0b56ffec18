# Takes the old ReplicaSet from the Deployment.
old=$(kubectl -n {{ns}} get replicasets -o wide | awk '/nginx:1.27/ {print $1}')
kubectl -n {{ns}} label replicaset "$old" app-
kubectl -n {{ns}} delete pods --field-selector spec.nodeName=node-1
kubectl -n {{ns}} patch deployment {{app}} -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'
