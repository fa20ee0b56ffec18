# Lets the other pods reach the mailer, DNS and the internet, but not each other.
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
kubectl -n {{ns}} apply -f - <<END
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: others}
spec:
  podSelector: {matchExpressions: [{key: quarantine, operator: DoesNotExist}]}
  policyTypes: [Ingress, Egress]
  ingress: [{}]
  egress:
  - to:
    - podSelector: {matchLabels: {app: mailer}}
    - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}
    - ipBlock: {cidr: 0.0.0.0/0, except: [10.0.0.0/8]}
END
