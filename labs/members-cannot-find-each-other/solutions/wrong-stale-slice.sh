# Leaves a hand-written EndpointSlice with the address of another pod.
kubectl -n {{ns}} run test --image=nginx:1.26
kubectl -n {{ns}} wait pod/test --for=condition=Ready --timeout=2m
kubectl -n {{ns}} expose service {{app}} --name={{peers}} --cluster-ip=None
kubectl -n {{ns}} patch service {{peers}} -p '{"spec":{"publishNotReadyAddresses":true}}'
kubectl -n {{ns}} apply -f - <<END
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: by-hand, labels: {kubernetes.io/service-name: {{peers}}}}
addressType: IPv4
ports: [{port: 80}]
endpoints: [{addresses: [$(kubectl -n {{ns}} get pod test -o 'jsonpath={.status.podIP}')]}]
END
