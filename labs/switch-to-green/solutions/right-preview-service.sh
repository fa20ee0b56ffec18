# Tests green from a pod whose name begins like that of the Deployment.
# The Service selects only by app, so it would take green pods as soon as they are ready.
kubectl -n {{ns}} set selector service {{app}} app={{app}},colour=blue
kubectl -n {{ns}} get deployment {{app}}-blue -o yaml |
  sed 's/blue/green/g; s/nginx:1.26/nginx:1.27/' | kubectl create -f -
kubectl -n {{ns}} rollout status deployment/{{app}}-green
kubectl -n {{ns}} expose deploy {{app}}-green --port=80
kubectl -n {{ns}} run {{app}}-green-test --image=busybox:1.36 -- sleep 600
kubectl -n {{ns}} wait pod/{{app}}-green-test --for=condition=Ready --timeout=2m
kubectl -n {{ns}} exec {{app}}-green-test -- wget -qO- {{app}}-green
kubectl -n {{ns}} delete pod {{app}}-green-test --now
kubectl -n {{ns}} set selector service {{app}} app={{app}},colour=green
