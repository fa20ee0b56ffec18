# Copies a further label of the node, which rules out future SSD nodes with other processors.
kubectl -n {{ns}} set resources deployment {{app}} --requests=cpu={{cpu}}m
kubectl -n {{ns}} patch deployment cache -p '
spec: {template: {spec: {nodeSelector: {disktype: null, disk: ssd, kubernetes.io/arch: amd64}}}}'
