# Leaves out two addresses instead of one, so the next machine cannot be reached.
kubectl -n {{ns}} apply -f - <<END
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: shield}
spec:
  podSelector: {matchExpressions: [{key: role, operator: NotIn, values: [{{role}}]}]}
  policyTypes: [Egress]
  egress:
  - to: [{ipBlock: {cidr: 0.0.0.0/0, except: [172.18.0.2/31]}}, {namespaceSelector: {}}]
END
