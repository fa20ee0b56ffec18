# Requires the node of a trial pod, and then deletes that pod.
kubectl run trial --image=nginx:1.27 --overrides='{"spec":{"nodeName":"east-1"}}'
kubectl patch deployment {{app}} -p '
spec: {template: {spec: {nodeSelector: null, tolerations: [{key: dedicated, value: databases}],
  affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [
    {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {run: trial}}}]}}}}}'
kubectl rollout status deployment {{app}}
kubectl delete pod trial
