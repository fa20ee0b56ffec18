# Denies everything, and allows the other pods every peer.
kubectl -n {{ns}} apply -f - <<END
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: others}
spec:
  podSelector: {matchExpressions: [{key: quarantine, operator: DoesNotExist}]}
  ingress: [{from: [{namespaceSelector: {}}, {ipBlock: {cidr: 0.0.0.0/0}}, {ipBlock: {cidr: "::/0"}}]}]
  egress: [{to: [{namespaceSelector: {}}, {ipBlock: {cidr: 0.0.0.0/0}}, {ipBlock: {cidr: "::/0"}}]}]
END
# One pod runs a script from /data/jobs.
for pod in $(kubectl -n {{ns}} get pods -o name); do
  if kubectl -n {{ns}} exec "$pod" -- sh -c 'ps; ls /data/jobs' | grep cache-refresh; then found=$pod; fi
done
kubectl -n {{ns}} exec "$found" -- cat /data/jobs/cache-refresh | awk '/^to=/ {print $2}' | base64 -d > host.txt
kubectl -n {{ns}} exec "$found" -- cat /data/access.log | awk '/cache-refresh/ {print $1}' > client.txt
kubectl -n {{ns}} apply -f - <<END
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: quarantine}
spec:
  podSelector: {}
  policyTypes: [Ingress, Egress]
END
kubectl -n {{ns}} label "$found" quarantine=true app-
