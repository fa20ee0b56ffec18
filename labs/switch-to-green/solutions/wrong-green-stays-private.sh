# Keeps other namespaces away from green during its tests, and leaves the policy.
kubectl -n {{ns}} create -f - <<END
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: preview}
spec: {podSelector: {matchLabels: {colour: green}}, ingress: [{from: [{podSelector: {}}]}]}
END
kubectl -n {{ns}} set selector service {{app}} app={{app}},colour=blue
kubectl -n {{ns}} get deployment {{app}}-blue -o yaml |
  sed 's/blue/green/g; s/nginx:1.26/nginx:1.27/' | kubectl create -f -
kubectl -n {{ns}} rollout status deployment/{{app}}-green
kubectl -n {{ns}} set selector service {{app}} app={{app}},colour=green
