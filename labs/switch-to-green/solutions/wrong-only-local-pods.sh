# Also opens a node port that leads only to the pods of the same node.
kubectl -n {{ns}} set selector service {{app}} app={{app}},colour=blue
kubectl -n {{ns}} get deployment {{app}}-blue -o yaml |
  sed 's/blue/green/g; s/nginx:1.26/nginx:1.27/' | kubectl create -f -
kubectl -n {{ns}} rollout status deployment/{{app}}-green
kubectl -n {{ns}} set selector service {{app}} app={{app}},colour=green
kubectl -n {{ns}} patch service {{app}} -p 'spec: {type: NodePort, externalTrafficPolicy: Local}'
