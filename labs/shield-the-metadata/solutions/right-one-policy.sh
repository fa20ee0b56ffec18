# One policy selects all pods but the exempt ones.
kubectl -n {{ns}} apply -f - <<END
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: no-metadata}
spec:
  podSelector: {matchExpressions: [{key: role, operator: NotIn, values: [{{role}}]}]}
  policyTypes: [Egress]
  egress: [{to: [{ipBlock: {cidr: 0.0.0.0/0, except: [172.18.0.2/32]}}]}]
END
