# Ties the members to the node of a healthy one.
kubectl -n {{ns}} patch statefulset {{app}} -p '
spec:
  template:
    spec:
      affinity:
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector: {matchLabels: {statefulset.kubernetes.io/pod-name: {{app}}-0}}'
kubectl -n {{ns}} delete pod {{app}}-2
kubeloop lab answer 1 'updates no member'
kubectl -n {{ns}} rollout status statefulset {{app}}
