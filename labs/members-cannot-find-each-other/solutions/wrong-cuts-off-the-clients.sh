# Also adds a policy for the members, which shuts out the clients in other namespaces.
kubectl -n {{ns}} expose service {{app}} --name={{peers}} --cluster-ip=None
kubectl -n {{ns}} patch service {{peers}} -p '{"spec":{"publishNotReadyAddresses":true}}'
echo '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: p}, spec: {podSelector: {}, ingress: [{from: [{podSelector: {}}]}]}}' | sed '1i ---' | kubectl -n {{ns}} create -f -

