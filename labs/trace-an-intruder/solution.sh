# One pod runs a script from /data/jobs.
for pod in $(kubectl -n {{ns}} get pods -o name); do
  if kubectl -n {{ns}} exec "$pod" -- sh -c 'ps; ls /data/jobs' | grep cache-refresh; then found=$pod; fi
done
# The script hides the name of its host in base64, and the access log shows who has sent it.
kubectl -n {{ns}} exec "$found" -- cat /data/jobs/cache-refresh
kubectl -n {{ns}} exec "$found" -- cat /data/jobs/cache-refresh | awk '/^to=/ {print $2}' | base64 -d > host.txt
kubectl -n {{ns}} exec "$found" -- cat /data/access.log | awk '/cache-refresh/ {print $1}' > client.txt
head host.txt client.txt
# Cut the pod off, and keep it as evidence. Without its label app, its ReplicaSet replaces it.
kubectl -n {{ns}} apply -f - <<END
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: quarantine}
spec:
  podSelector: {matchLabels: {quarantine: "true"}}
  policyTypes: [Ingress, Egress]
END
kubectl -n {{ns}} label "$found" quarantine=true app-
