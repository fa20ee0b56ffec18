# Scales the blue version to zero, and only later back.
# The Service selects only by app, so it would take green pods as soon as they are ready.
kubectl -n {{ns}} set selector service {{app}} app={{app}},colour=blue
kubectl -n {{ns}} get deployment {{app}}-blue -o yaml |
  sed 's/blue/green/g; s/nginx:1.26/nginx:1.27/' | kubectl create -f -
kubectl -n {{ns}} rollout status deployment/{{app}}-green
kubectl -n {{ns}} set selector service {{app}} app={{app}},colour=green
kubectl -n {{ns}} scale deployment {{app}}-blue --replicas=0
kubectl -n {{ns}} scale deployment {{app}}-blue --replicas=3
