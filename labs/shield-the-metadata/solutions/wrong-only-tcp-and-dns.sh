# Allows only TCP and DNS to everything else.
kubectl -n {{ns}} apply -f - <<END
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: shield}
spec:
  podSelector: {matchExpressions: [{key: role, operator: NotIn, values: [{{role}}]}]}
  policyTypes: [Egress]
  egress:
  - to: [{ipBlock: {cidr: 0.0.0.0/0, except: [172.18.0.2/32]}}, {namespaceSelector: {}}]
    ports: [{protocol: TCP}, {protocol: UDP, port: 53}]
END
