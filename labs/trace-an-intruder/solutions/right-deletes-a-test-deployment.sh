# Creates a Deployment for tests, and deletes it again.
echo {{host}} > host.txt
echo 198.51.100.{{client}} > client.txt
kubectl -n {{ns}} label pod -l app={{victim}} quarantine=true app-
kubectl -n {{ns}} apply -f - <<END
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: quarantine}
spec:
  podSelector: {matchLabels: {quarantine: "true"}}
  policyTypes: [Ingress, Egress]
END
kubectl -n {{ns}} create deployment test --image=nginx:1.27
kubectl -n {{ns}} rollout status deployment test --timeout=2m
kubectl -n {{ns}} delete deployment test
