# Lists the allowed ranges, and forgets 176.0.0.0/4.
kubectl -n {{ns}} apply -f - <<END
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: metadata-for-some}
spec:
  podSelector: {matchLabels: {role: {{role}}}}
  policyTypes: [Egress]
  egress: [{}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: all-but-metadata}
spec:
  podSelector: {}
  policyTypes: [Egress]
  egress:
  - to:
    - ipBlock: {cidr: 0.0.0.0/1}
    - ipBlock: {cidr: 128.0.0.0/3}
    - ipBlock: {cidr: 160.0.0.0/4, except: [172.18.0.2/32]}
    - ipBlock: {cidr: 192.0.0.0/2}
    - namespaceSelector: {}
END
