# Gives the pod another value of app, and has the policy select that.
echo http://{{host}}/ > host.txt
echo 198.51.100.{{client}} > client.txt
kubectl -n {{ns}} label pod -l app={{victim}} --overwrite quarantine=true app=evidence
kubectl -n {{ns}} apply -f - <<END
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: evidence}
spec: {podSelector: {matchLabels: {app: evidence}}, policyTypes: [Egress, Ingress], ingress: [], egress: []}
END
