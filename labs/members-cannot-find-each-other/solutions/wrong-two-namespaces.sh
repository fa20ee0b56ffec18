# Also adds a policy for the namespaces of its tests, which locks all other clients out.
kubectl -n {{ns}} expose service {{app}} --name={{peers}} --cluster-ip=None
kubectl -n {{ns}} patch service {{peers}} -p '{"spec":{"publishNotReadyAddresses":true}}'
kubectl -n {{ns}} create -f - <<END
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: clients}
spec:
  podSelector: {}
  ingress:
  - from: [{podSelector: {}}, {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: default}}}]
END
