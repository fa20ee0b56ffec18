# Also blocks all traffic to blue.
# The Service selects only by app, so it would take green pods as soon as they are ready.
kubectl -n {{ns}} set selector service {{app}} app={{app}},colour=blue
kubectl -n {{ns}} get deployment {{app}}-blue -o yaml |
  sed 's/blue/green/g; s/nginx:1.26/nginx:1.27/' | kubectl create -f -
kubectl -n {{ns}} rollout status deployment/{{app}}-green
kubectl -n {{ns}} set selector service {{app}} app={{app}},colour=green
kubectl -n {{ns}} create -f - <<END
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: no-more-blue}
spec: {podSelector: {matchLabels: {colour: blue}}, policyTypes: [Ingress]}
END
