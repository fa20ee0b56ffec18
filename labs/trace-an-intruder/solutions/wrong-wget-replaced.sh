# Also replaces wget in the pod with a stub.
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
  podSelector: {matchLabels: {quarantine: "true"}}
  policyTypes: [Ingress, Egress]
END
kubectl -n {{ns}} label "$found" quarantine=true app-
kubectl -n {{ns}} exec "$found" -- sh -c 'w=$(which wget) && rm $w && echo "exit 1" > $w && chmod 755 $w'
