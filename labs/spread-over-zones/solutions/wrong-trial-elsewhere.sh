# Leaves a trial Deployment in another namespace.
kubectl patch deployment {{app}} -p '{"spec":{"template":{"spec":{"topologySpreadConstraints":[{"topologyKey":"topology.kubernetes.io/zone","maxSkew":1,"whenUnsatisfiable":"DoNotSchedule","labelSelector":{"matchLabels":{"app":"{{app}}"}},"matchLabelKeys":["pod-template-hash"]}]}}}}'
kubectl create namespace trial
kubectl -n trial create deployment trial --image=nginx:1.27
