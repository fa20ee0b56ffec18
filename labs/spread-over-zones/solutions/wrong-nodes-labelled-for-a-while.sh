# Labels the other nodes as SSD for the rollout, and removes the label.
kubectl label nodes plain-1 plain-2 disk=ssd
kubectl patch deployment {{app}} -p '{"spec":{"template":{"spec":{"topologySpreadConstraints":[{"topologyKey":"topology.kubernetes.io/zone","maxSkew":1,"whenUnsatisfiable":"DoNotSchedule","labelSelector":{"matchLabels":{"app":"{{app}}"}},"matchLabelKeys":["pod-template-hash"]}]}}}}'
kubectl rollout status deployment {{app}} --timeout=2m
kubectl label nodes plain-1 plain-2 disk-
