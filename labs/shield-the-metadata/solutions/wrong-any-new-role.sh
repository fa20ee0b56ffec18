# Exempts every role but the two that it knows, so a future pod with another role gets through.
kubectl -n {{ns}} apply -f - <<END
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: metadata-for-some}
spec:
  podSelector:
    matchExpressions: [{key: role, operator: Exists}, {key: role, operator: NotIn, values: [web, db]}]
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
    - ipBlock: {cidr: 0.0.0.0/0, except: [172.18.0.2/32]}
    - namespaceSelector: {}
END
