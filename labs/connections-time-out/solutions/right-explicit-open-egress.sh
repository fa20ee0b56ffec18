# Fixes the policy, and spells out that db may connect to all pods and addresses.
kubectl -n {{ns}} describe networkpolicies
kubectl -n {{ns}} patch networkpolicy db-clients --type=json -p '
- {op: replace, path: /spec/ingress/0/from/0/podSelector, value: {matchLabels: {app: {{app}}}}}'
kubectl -n {{ns}} patch networkpolicy db-clients --type=merge -p '
spec: {policyTypes: [Ingress, Egress],
  egress: [{to: [{namespaceSelector: {}}, {ipBlock: {cidr: 0.0.0.0/0}}, {ipBlock: {cidr: "::/0"}}]}]}'
