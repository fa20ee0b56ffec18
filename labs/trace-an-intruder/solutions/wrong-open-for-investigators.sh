# Lets the pods of investigators connect, although the pod must accept no connection.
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
  ingress: [{from: [{podSelector: {matchLabels: {role: investigator}}}]}]
END
