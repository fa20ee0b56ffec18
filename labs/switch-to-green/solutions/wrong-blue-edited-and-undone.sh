# Adds a label to blue's template, which replaces its pods, and undoes that later.
kubectl -n {{ns}} patch deployment {{app}}-blue -p '{"spec":{"template":{"metadata":{"labels":{"version":"v1"}}}}}'
kubectl -n {{ns}} rollout status deployment/{{app}}-blue
kubectl -n {{ns}} rollout undo deployment/{{app}}-blue
kubectl -n {{ns}} rollout status deployment/{{app}}-blue
kubectl -n {{ns}} set selector service {{app}} app={{app}},colour=blue
kubectl -n {{ns}} get deployment {{app}}-blue -o yaml |
  sed 's/blue/green/g; s/nginx:1.26/nginx:1.27/' | kubectl create -f -
kubectl -n {{ns}} rollout status deployment/{{app}}-green
kubectl -n {{ns}} set selector service {{app}} app={{app}},colour=green
