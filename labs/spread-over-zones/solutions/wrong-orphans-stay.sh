# Leaves the old pods running without an owner.
kubectl label pods -l app={{app}} pod-template-hash-
kubectl patch deployment {{app}} -p '{"spec":{"template":{"spec":{"topologySpreadConstraints":[{"topologyKey":"topology.kubernetes.io/zone","maxSkew":1,"whenUnsatisfiable":"DoNotSchedule","labelSelector":{"matchLabels":{"app":"{{app}}"}},"matchLabelKeys":["pod-template-hash"]}]}}}}'
