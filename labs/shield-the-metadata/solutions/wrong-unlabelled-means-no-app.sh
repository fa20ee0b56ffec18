# Has a policy for other roles, and one for pods with neither role nor app.
kubectl -n {{ns}} apply -f - <<'END'
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: roles}
spec: {podSelector: {matchExpressions: [{key: role, operator: Exists},
  {key: role, operator: NotIn, values: [{{role}}]}]}, policyTypes: [Egress],
  egress: [{to: [{ipBlock: {cidr: 0.0.0.0/0, except: [172.18.0.2/32]}}, {namespaceSelector: {}}]}]}
END
kubectl -n {{ns}} apply -f - <<'END'
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: unlabelled}
spec: {podSelector: {matchExpressions: [{key: role, operator: DoesNotExist}, {key: app, operator: DoesNotExist}]},
  policyTypes: [Egress], egress: [{to: [{ipBlock: {cidr: 0.0.0.0/0, except: [172.18.0.2/32]}},
  {namespaceSelector: {}}]}]}
END
