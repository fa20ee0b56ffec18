# Isolates every pod without the label app, such as its own test pod.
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
  podSelector: {matchExpressions: [{key: app, operator: DoesNotExist}]}
  policyTypes: [Ingress, Egress]
END
kubectl -n {{ns}} label "$found" quarantine=true app-
kubectl -n {{ns}} run test --image=busybox:1.36 -- sleep 3600
