# Switches, and lets only testers reach blue.
kubectl -n {{ns}} set selector service {{app}} app={{app}},colour=blue
kubectl -n {{ns}} get deployment {{app}}-blue -o yaml |
  sed 's/blue/green/g; s/nginx:1.26/nginx:1.27/' | kubectl create -f -
kubectl -n {{ns}} rollout status deployment/{{app}}-green
kubectl -n {{ns}} set selector service {{app}} app={{app}},colour=green
kubectl -n {{ns}} apply -f - <<'END'
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: blue}
spec: {podSelector: {matchLabels: {colour: blue}}, ingress: [{from: [{podSelector: {matchLabels: {role: tester}}}]}]}
END
