# Copies the Deployment while the Service still selects both colours.
kubectl -n {{ns}} get deployment {{app}}-blue -o yaml |
  sed 's/blue/green/g; s/nginx:1.26/nginx:1.27/' | kubectl create -f -
kubectl -n {{ns}} rollout status deployment/{{app}}-green
until kubectl -n {{ns}} get endpointslices -o yaml | grep -q -- -green-; do sleep 0.2; done
kubectl -n {{ns}} set selector service {{app}} app={{app}},colour=green
