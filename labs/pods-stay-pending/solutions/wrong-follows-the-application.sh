# Also ties the cache to the node of the application, which rules out the other nodes with an SSD.
kubectl -n {{ns}} patch deployment {{app}} -p 'spec: {template: {spec: {nodeSelector: {disk: ssd}}}}'
kubectl -n {{ns}} set resources deployment {{app}} --requests=cpu={{cpu}}m
kubectl -n {{ns}} patch deployment cache -p 'spec: {template: {spec: {nodeSelector: {disktype: null, disk: ssd},
  affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [
    {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: {{app}}}}}]}}}}}'
