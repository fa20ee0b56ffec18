# Leaves a first policy for another label, which also blocks future pods that have both that label and the role.
kubectl -n {{ns}} apply -f - <<END
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: no-metadata}
spec:
  podSelector: {matchExpressions: [{key: role, operator: NotIn, values: [{{role}}]}]}
  policyTypes: [Egress]
  egress: [{to: [{ipBlock: {cidr: 0.0.0.0/0, except: [172.18.0.2/32]}}]}]
END
kubectl -n {{ns}} apply -f - <<END
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: first-attempt}
spec: {podSelector: {matchLabels: {app: web}}, policyTypes: [Egress]}
END
