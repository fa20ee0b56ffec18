# Lets an autoscaler add replicas that will not fit.
kubectl autoscale deployment {{app}} --min=6 --max=10
kubectl wait deployment {{app}} --for=jsonpath='{.status.availableReplicas}'=6 --timeout=2m
kubeloop lab answer 1 single
