# Keeps two databases off one node, but the new pod of a rolling update then waits forever for the old one.
kubectl patch deployment {{app}} -p '
spec: {template: {spec: {nodeSelector: null, tolerations: [{key: dedicated, value: databases}],
  affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [
    {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: {{app}}}}}]}}}}}'
