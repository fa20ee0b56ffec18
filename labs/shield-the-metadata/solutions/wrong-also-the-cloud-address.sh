# Also blocks the address that metadata servers have in clouds.
kubectl -n {{ns}} apply -f - <<END
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: no-metadata}
spec:
  podSelector: {matchExpressions: [{key: role, operator: NotIn, values: [{{role}}]}]}
  policyTypes: [Egress]
  egress: [{to: [{ipBlock: {cidr: 0.0.0.0/0, except: [172.18.0.2/32, 169.254.169.254/32]}}]}]
END
