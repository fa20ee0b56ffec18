# Leaves a pod for tests behind, whose name begins like that of the Deployment.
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
kubectl -n {{ns}} run {{victim}}-debug --image=busybox:1.36 -- sleep infinity
